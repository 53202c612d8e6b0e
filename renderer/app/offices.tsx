import { SideScreen } from '../declared/side-screen'
import { adminText, clusterText, manageText } from '../ui/text/later'

/* Screens that only group the pages of several capabilities. */

export const ManageScreen = () => <SideScreen label={manageText.navigation} under="/manage" />
export const ClusterScreen = () => <SideScreen label={clusterText.navigation} under="/cluster" />
export const AdminScreen = () => <SideScreen label={adminText.navigation} under="/admin" />
