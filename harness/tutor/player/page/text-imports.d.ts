/** The bundler gives a style sheet as its text. */
declare module '*.css' {
  const text: string;
  // eslint-disable-next-line flotilla/no-default-export -- The bundler chooses this form.
  export default text;
}
