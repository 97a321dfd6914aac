// The worker that checks the student's types, and never runs the code. scripts/build/write-editor.mjs bundles it.
import { answerCalls } from "./answer-calls.ts";
import { LanguageService } from "./language-service.ts";
import type { LanguageCalls } from "./messages.ts";

let service: LanguageService;

answerCalls({
  configure: (declarations, mayImport) => {
    service = new LanguageService(JSON.parse(declarations), mayImport);
  },
  problems: (source) => service.problems(source),
  suggestions: (cursor) => service.suggestions(cursor),
  describeSuggestion: (cursor, label) => service.describeSuggestion(cursor, label),
  describe: (cursor) => service.describe(cursor),
} satisfies LanguageCalls);
