class Day extends Date {}
const now = new Date();
console.log(new Day() instanceof Date, new Day(0).toISOString(), now.constructor === Date, Date.name, Date.length);
console.log(typeof Date(), Date.UTC(2020, 1), new Date(undefined).getTime(), structuredClone(new Date(5)));
const format = new Intl.DateTimeFormat("en", { year: "numeric", timeZone: "UTC" });
console.log(format.format() === `${now.getUTCFullYear()}`, format.formatToParts()[0].value === format.format(now));
console.log(Math.abs(new File([], "a").lastModified - now) < 1000);
