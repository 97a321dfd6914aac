const bcrypt = require("bcrypt");
const salt = "$2b$04$abcdefghijklmnopqrstuu";
const hash = bcrypt.hashSync("secret", salt);
console.log(hash, bcrypt.getRounds(hash), bcrypt.compareSync(Buffer.from("secret"), hash));
try {
  bcrypt.getRounds("no hash");
} catch (error) {
  console.log(error.name, error.message);
}
bcrypt.hash("secret", "no salt", async (error, none) => {
  console.log(error.message, none);
  const drawn = await bcrypt.hash("secret", 4);
  console.log(await bcrypt.compare("secret", drawn), await bcrypt.compare("wrong", drawn));
});
