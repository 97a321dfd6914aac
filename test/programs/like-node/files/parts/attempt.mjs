const described = ({ name, code, errno, syscall, path, dest, message }) =>
  JSON.stringify([name, code, errno, syscall, path, dest, errno === undefined ? "" : message]);

/** Prints what each function returns or throws. The texts of errors about arguments are left out. */
export const attempt = async (...works) => {
  for (const work of works)
    try {
      console.log(await work());
    } catch (error) {
      console.log(described(error));
    }
};
