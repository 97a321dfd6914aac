for (const delay of [1000, "500", 1, 0, -5, Number.NaN, undefined, 1.9]) setTimeout(console.log, delay, `${delay}`);
try {
  setTimeout("code");
} catch (error) {
  console.log(error.code);
}
