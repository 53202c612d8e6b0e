/** The strings of a supervisor's approval, for every form that asks for one. */
export const approvalText = {
  by: 'Supervisor',
  pin: 'PIN',
  missing: 'Type four to eight digits.',
}
