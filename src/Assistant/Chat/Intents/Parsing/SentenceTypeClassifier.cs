namespace Jarvis.Assistant.Chat;

/// <summary>
/// Whether a message asks for an action. An unsure message could be a question or a request, so its action is only
/// offered.
/// </summary>
internal enum SentenceType
{
    Question,
    Request,
    Unsure,
}

/// <summary>The type of a message, and the index of the word at which its request starts.</summary>
internal readonly record struct SentenceClassification(SentenceType Type, int Start);

/// <summary>
/// Distinguishes questions from requests by grammar alone. A model's interpretation never counts as the user's request.
/// Messages are classified clause by clause: "plex hangs, restart it" is a request, "should I restart plex, it hangs"
/// is not.
/// </summary>
internal static class SentenceTypeClassifier
{
    private const string RemovedWord = "";

    public static SentenceClassification Classify(TokenizedText input)
    {
        if (input.Words.Count == 0 || input.IsTooLong)
        {
            return new(SentenceType.Unsure, 0);
        }

        if (Vocabulary.FindAction(input.Words) is not { } firstAction)
        {
            return new(SentenceType.Question, 0);
        }

        var (stripped, isPolite) = RemoveAsides(input);
        isPolite |= input.IsPolite;
        if (stripped.HasPhrase(PhrasePatterns.NonRequestPhrases) || IsQuoted(input))
        {
            return new(SentenceType.Question, firstAction.At);
        }

        var best = new SentenceClassification(SentenceType.Question, firstAction.At);
        for (int from = 0, to; from < stripped.Words.Count; from = to)
        {
            for (to = from + 1; to < stripped.Words.Count && stripped.Breaks[to] is ' ' or ','; )
            {
                to++;
            }

            var sentence = stripped.Slice(from, to);
            var result = ClassifySentence(sentence, isPolite);
            if (result.Type is SentenceType.Request && sentence.HasPhrase(PhrasePatterns.UncertaintyWords))
            {
                result = result with { Type = SentenceType.Unsure };
            }

            if (
                result.Type is SentenceType.Request && best.Type is not SentenceType.Request
                || result.Type is SentenceType.Unsure && best.Type is SentenceType.Question
            )
            {
                best = result with { Start = result.Start + from };
            }
        }

        var isHedged = best.Type is SentenceType.Request && stripped.HasPhrase(PhrasePatterns.Hedges);
        return isHedged ? new(SentenceType.Unsure, best.Start) : best;
    }

    /// <summary>Classifies one sentence. A question or condition also applies to the clauses after it.</summary>
    private static SentenceClassification ClassifySentence(TokenizedText input, bool isPolite)
    {
        var best = new SentenceClassification(SentenceType.Question, 0);
        var isQualified = false;
        for (int from = 0, to; from < input.Words.Count; from = to)
        {
            to = FindClauseEnd(input, from);
            var clause = input.Slice(from, to);
            var words = clause
                .Words.Where(w => w.Length > 0 && w is not "really")
                .SkipWhile(PhrasePatterns.Openers.Contains)
                .ToList();
            if (words.Count == 0)
            {
                continue;
            }

            clause = clause.WithWords(words);
            if (PhrasePatterns.IsQuestion(clause, isPolite) || clause.HasPhrase(PhrasePatterns.ReportedSpeech))
            {
                return new(SentenceType.Question, 0);
            }

            var action = Vocabulary.FindAction(words);
            if (PhrasePatterns.Matches("clause.condition", words))
            {
                // "If nas is down restart it", and "if I stopped nas what would go down".
                if (
                    input.HasQuestionMark && to == input.Words.Count && best.Type is SentenceType.Question
                    || words.Skip(1).Any(w => w is "what" or "who" or "which" or "how" or "would" or "will")
                )
                {
                    return new(SentenceType.Question, 0);
                }

                isQualified = true;
                if (action is not null && best.Type is SentenceType.Question)
                {
                    best = new(SentenceType.Unsure, from);
                }

                continue;
            }

            if (action is not { } found)
            {
                continue;
            }

            if (
                !clause.StartsWithAny("why do not you", "why do you not")
                && words
                    .Take(found.At)
                    .Any(w => w is "not" or "never" or "without" or "instead" or "avoid" or "skip" or "no" or "nobody")
            )
            {
                isQualified = true;
                continue;
            }

            var sentenceType = ClassifyClause(clause, found.At, isPolite);
            if (sentenceType is SentenceType.Request)
            {
                var afterVerb = clause.Words.Skip(found.At + 1).TakeWhile(w => w is not ("tell" or "let"));
                isQualified |= PhrasePatterns.Matches("clause.deferral", afterVerb);
                isQualified |= PhrasePatterns.Matches(
                    "clause.retraction",
                    input.Words.Skip(to).Where(w => w.Length > 0)
                );
                return new(isQualified ? SentenceType.Unsure : SentenceType.Request, from);
            }

            if (sentenceType is SentenceType.Unsure && best.Type is SentenceType.Question)
            {
                best = new(SentenceType.Unsure, from);
            }
        }

        return best;
    }

    // A clause ends at a comma, or before "so" or "and" if it has no action yet: "plex is slow so restart it".
    private static int FindClauseEnd(TokenizedText input, int from)
    {
        var to = from + 1;
        while (
            to < input.Words.Count
            && input.Breaks[to] is ' '
            && !(
                input.Words[to] is "so" or "and" or "then" or "but"
                && input
                    .Words.Skip(from)
                    .Take(to - from)
                    .Any(w => w is "is" or "are" or "not" or "hangs" or "down" or "again")
                && Vocabulary.FindAction(input.Slice(from, to).Words) is null
            )
        )
        {
            to++;
        }

        return to;
    }

    private static SentenceType ClassifyClause(TokenizedText clause, int index, bool isPolite)
    {
        if (PhrasePatterns.Matches("clause.embedded-question", clause.Words))
        {
            return SentenceType.Question;
        }

        var (coreWords, courtesies) = PhrasePatterns.StripCourtesies(clause.Words);
        isPolite |= courtesies.Count > 0;
        if (coreWords.Count == 0)
        {
            return SentenceType.Unsure;
        }

        // "Okay to stop nas?"
        if (clause.HasQuestionMark && clause.Words[0] is "to")
        {
            return SentenceType.Question;
        }

        var sentenceType = clause.HasQuestionMark && !isPolite ? SentenceType.Unsure : SentenceType.Request;
        if (Vocabulary.StartsAction(coreWords, 0))
        {
            // "Stop asking me", "stop restarting plex"; "restart of plex done?"; "upgrade did not work".
            var endsHabit = coreWords is [not ("enable" or "disable"), var next, ..] && IsGerund(next);
            if (endsHabit || coreWords is [_, "of", ..] || Vocabulary.IsSentenceSubject(coreWords, 0))
            {
                return SentenceType.Question;
            }

            if (IsPast(coreWords[0]))
            {
                return courtesies.Any(c => c.EndsWith("if you", StringComparison.Ordinal))
                    ? SentenceType.Request
                    : SentenceType.Question;
            }

            if (!IsGerund(coreWords[0]))
            {
                return sentenceType;
            }

            var isAsked = courtesies.Any(c =>
                c.EndsWith("mind", StringComparison.Ordinal) || c is "try" or "have a go at"
            );
            return isAsked ? SentenceType.Request : SentenceType.Question;
        }

        // "Do a clean restart of plex", "give plex a restart", "any chance of a restart of plex".
        var word = clause.Words[index];
        if (
            (
                PhrasePatterns.Matches("clause.light-verb", coreWords)
                || courtesies.Count > 0 && coreWords[0] is "a" or "an"
            )
            && !IsPast(word)
            && !IsGerund(word)
        )
        {
            return sentenceType;
        }

        // "I want jellyfin restarted", "get jellyfin running".
        if (
            (clause.StartsWithAny(PhrasePatterns.DesirePhrases) || courtesies.Any(c => c is "get" or "have"))
            && (!IsGerund(word) || isPolite)
        )
        {
            return sentenceType;
        }

        if (courtesies.Count == 0 && PhrasePatterns.Matches("clause.statement", clause.Words))
        {
            return SentenceType.Question;
        }

        var statesNeed =
            clause.HasAny("need", "needs", "must", "should", "ought") || clause.HasPhrase("has to", "have to");
        if (
            !statesNeed
            && !clause.HasAny("give", "do")
            && PhrasePatterns.Matches("clause.describes", clause.Words.Take(index))
        )
        {
            return SentenceType.Question;
        }

        if (
            clause.IsPolite
            && (statesNeed || coreWords[0] is TokenizedText.NamePlaceholder && clause.Words.Count <= 5 && !IsPast(word))
        )
        {
            return SentenceType.Request;
        }

        return clause.HasQuestionMark || !statesNeed && (IsPast(word) || IsGerund(word) || word is "shut")
            ? SentenceType.Question
            : SentenceType.Unsure;
    }

    // A polite aside such as "when you have a moment" is neither a condition nor a question.
    private static (TokenizedText Text, bool IsPolite) RemoveAsides(TokenizedText input)
    {
        var words = input.Words.ToArray();
        var found = false;
        foreach (var aside in PhrasePatterns.PoliteAsides)
        {
            if (input.WithWords(words).IndexOf(aside) is not (>= 0 and var index))
            {
                continue;
            }

            Array.Fill(words, RemovedWord, index, aside.Count(c => c is ' ') + 1);
            found = true;
        }

        // "Restart plex, would you?"
        if (words is [.., "would" or "could" or "will" or "can", "you"] && words.Length > 3)
        {
            words[^1] = words[^2] = RemovedWord;
            found = true;
        }
        else if (words is [.., "if", "you"] or [.., "if", "you", "would" or "could" or "can"])
        {
            var start = Array.LastIndexOf(words, "if");
            Array.Fill(words, RemovedWord, start, words.Length - start);
        }

        return (input.WithWords(words), found);
    }

    // A request in quotation marks is reported speech.
    private static bool IsQuoted(TokenizedText input)
    {
        var quotations = input.Text.Split('"', '“', '”', '„').SkipLast(1).Where((_, index) => index % 2 == 1);
        return quotations.Any(text =>
            TokenizedText.Parse(text).Words is { Count: > 1 } words && Vocabulary.StartsAction(words, 0)
        );
    }

    private static bool IsPast(string word) =>
        word.EndsWith("ed", StringComparison.Ordinal) && word is not ("need" or "feed" or "speed");

    private static bool IsGerund(string word) =>
        word.EndsWith("ing", StringComparison.Ordinal)
        && !word.EndsWith("thing", StringComparison.Ordinal)
        && word is not ("bring" or "evening" or "morning");
}
