using System.Collections.Frozen;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Jarvis.Server.Voice;

/// <summary>
/// Builds pronunciations in the acoustic model's phones, from its dictionary and from the ways people say names.
/// </summary>
internal static partial class PronunciationDictionary
{
    private const int MaxSpelledLength = 4;
    private const int MaxVariants = 12;
    private static readonly string[] Units =
    [
        "zero",
        "one",
        "two",
        "three",
        "four",
        "five",
        "six",
        "seven",
        "eight",
        "nine",
        "ten",
        "eleven",
        "twelve",
        "thirteen",
        "fourteen",
        "fifteen",
        "sixteen",
        "seventeen",
        "eighteen",
        "nineteen",
    ];
    private static readonly string[] Tens =
    [
        "",
        "",
        "twenty",
        "thirty",
        "forty",
        "fifty",
        "sixty",
        "seventy",
        "eighty",
        "ninety",
    ];

    private static readonly FrozenSet<string> Numerals = FrozenSet.Create(
        StringComparer.Ordinal,
        [.. Units, .. Tens, "hundred", "and"]
    );

    /// <summary>Maps espeak-ng's English IPA symbols to phones, longest symbols first.</summary>
    private static readonly (string Ipa, string Phones)[] IpaToPhones =
    [
        ("tʃ", "CH"),
        ("dʒ", "JH"),
        ("aɪ", "AY"),
        ("aʊ", "AW"),
        ("eɪ", "EY"),
        ("oʊ", "OW"),
        ("ɔɪ", "OY"),
        ("iː", "IY"),
        ("uː", "UW"),
        ("ɑː", "AA"),
        ("ɔː", "AO"),
        ("ɜː", "ER"),
        ("ɚ", "ER"),
        ("æ", "AE"),
        ("ɛ", "EH"),
        ("ɪ", "IH"),
        ("ʊ", "UH"),
        ("ʌ", "AH"),
        ("ə", "AH"),
        ("ɐ", "AH"),
        ("ᵻ", "IH"),
        ("i", "IY"),
        ("u", "UW"),
        ("ɑ", "AA"),
        ("ɔ", "AO"),
        ("θ", "TH"),
        ("ð", "DH"),
        ("ʃ", "SH"),
        ("ʒ", "ZH"),
        ("ŋ", "NG"),
        ("ɹ", "R"),
        ("ɾ", "D"),
        ("ʔ", "T"),
        ("j", "Y"),
        ("b", "B"),
        ("d", "D"),
        ("f", "F"),
        ("ɡ", "G"),
        ("h", "HH"),
        ("k", "K"),
        ("l", "L"),
        ("m", "M"),
        ("n", "N"),
        ("p", "P"),
        ("s", "S"),
        ("t", "T"),
        ("v", "V"),
        ("w", "W"),
        ("z", "Z"),
        ("o", "OW"),
        ("e", "EH"),
        ("a", "AA"),
    ];

    /// <summary>Returns the dictionary lines for the given words.</summary>
    /// <param name="words">The words, in lower case.</param>
    /// <param name="dictionary">The lines of the full dictionary.</param>
    /// <param name="getIpa">Returns one line of IPA for each word that the dictionary lacks.</param>
    public static async Task<string> BuildAsync(
        IEnumerable<string> words,
        IEnumerable<string> dictionary,
        Func<IReadOnlyList<string>, Task<IReadOnlyList<string>>> getIpa
    )
    {
        var forms = words
            .Distinct(StringComparer.Ordinal)
            .ToDictionary(w => w, w => GetSpokenForms(w).Take(MaxVariants).ToList(), StringComparer.Ordinal);
        var parts = forms.Values.SelectMany(w => w).SelectMany(w => w).ToHashSet(StringComparer.Ordinal);
        Dictionary<string, List<string>> known = new(StringComparer.Ordinal);
        foreach (var line in dictionary)
        {
            var space = line.IndexOf(' ', StringComparison.Ordinal);
            if (space <= 0)
            {
                continue;
            }

            var word = line[..(line.IndexOf('(', 0, space) is > 0 and var index ? index : space)];
            if (!parts.Contains(word))
            {
                continue;
            }

            if (!known.TryGetValue(word, out var pronunciations))
            {
                known[word] = pronunciations = [];
            }

            pronunciations.Add(line[(space + 1)..].Trim());
        }

        var unknown = parts.Where(p => !known.ContainsKey(p)).ToList();
        if (unknown.Count > 0)
        {
            foreach (var (word, ipa) in unknown.Zip(await getIpa(unknown)))
            {
                if (ToPhones(ipa) is { Length: > 0 } phones)
                {
                    known[word] = [phones];
                }
            }
        }

        var lines = new StringBuilder();
        foreach (var (word, wordForms) in forms)
        {
            var number = 0;
            var variants = wordForms
                .Where(w => w.All(known.ContainsKey))
                .SelectMany(w => JoinPronunciations(w, known))
                .ToList();
            // Non-rhotic speakers drop the r and lengthen or glide the vowel before it. With a short vowel, their
            // "start" would be recognized as "stop".
            foreach (
                var phones in variants
                    .Concat(WithSilentR("AA AA"))
                    .Concat(WithSilentR("AA AH"))
                    .Distinct(StringComparer.Ordinal)
                    .Take(MaxVariants)
            )
            {
                lines.Append(CultureInfo.InvariantCulture, $"{word}{(++number == 1 ? "" : $"({number})")} {phones}\n");
            }

            IEnumerable<string> WithSilentR(string vowels) => variants.Select(s => SilentR.Replace(s, vowels));
        }

        return lines.ToString();
    }

    /// <summary>
    /// Returns the ways to say a word: <c>pve1</c> is "p v e one", and <c>104</c> is "one oh four" or "one hundred
    /// four".
    /// </summary>
    internal static IEnumerable<IReadOnlyList<string>> GetSpokenForms(string word)
    {
        List<string> runs = [];
        foreach (var letter in word)
        {
            if (!char.IsAsciiLetterOrDigit(letter) && letter != '\'')
            {
                runs.Add("");
            }
            else if (
                runs.Count == 0
                || runs[^1].Length > 0 && char.IsAsciiDigit(runs[^1][^1]) != char.IsAsciiDigit(letter)
            )
            {
                runs.Add($"{letter}");
            }
            else
            {
                runs[^1] += letter;
            }
        }

        return runs.Where(r => r.Length > 0)
            .Aggregate(
                (IEnumerable<IReadOnlyList<string>>)
                    [
                        [],
                    ],
                (prefixes, run) =>
                {
                    var forms = char.IsAsciiDigit(run[0]) ? GetNumberForms(run) : GetLetterForms(run, word);
                    return prefixes
                        .SelectMany(m => forms.Select(w => (IReadOnlyList<string>)[.. m, .. w]))
                        .Take(MaxVariants);
                }
            );
    }

    /// <summary>A short run of letters may be spelled out, as in "pve".</summary>
    private static IEnumerable<IReadOnlyList<string>> GetLetterForms(string run, string word)
    {
        yield return [run];
        if (word.Length > run.Length && run.Length <= MaxSpelledLength || run.Length is > 1 and < MaxSpelledLength)
        {
            yield return [.. run.Select(letter => $"{letter}")];
        }
    }

    private static IEnumerable<IReadOnlyList<string>> GetNumberForms(string digits)
    {
        yield return [.. digits.Select(d => Units[d - '0'])];
        if (digits.Contains('0', StringComparison.Ordinal))
        {
            yield return [.. digits.Select(d => d == '0' ? "oh" : Units[d - '0'])];
        }

        if (digits.Length is 1 or > 3 || digits[0] == '0')
        {
            yield break;
        }

        var number = int.Parse(digits, CultureInfo.InvariantCulture);
        var rest = (List<string>)[];
        if (number % 100 is > 0 and < 20 and var belowTwenty)
        {
            rest = [Units[belowTwenty]];
        }
        else if (number % 100 > 0)
        {
            rest = number % 10 == 0 ? [Tens[number % 100 / 10]] : [Tens[number % 100 / 10], Units[number % 10]];
        }

        if (number < 100)
        {
            yield return rest;
        }
        else
        {
            yield return [Units[number / 100], "hundred", .. rest];
            if (rest.Count > 0)
            {
                yield return [Units[number / 100], "hundred", "and", .. rest];
            }
        }
    }

    [GeneratedRegex("AA R(?= [^AEIOU])")]
    private static partial Regex SilentR { get; }

    internal static string ToPhones(string ipa)
    {
        List<string> phones = [];
        for (var index = 0; index < ipa.Length; )
        {
            var mapping = Array.Find(IpaToPhones, s => string.CompareOrdinal(ipa, index, s.Ipa, 0, s.Ipa.Length) == 0);
            if (mapping.Phones is not null)
            {
                phones.Add(mapping.Phones);
            }

            index += mapping.Ipa?.Length ?? 1;
        }

        return string.Join(' ', phones);
    }

    /// <summary>
    /// Number words in a sequence use only their most common pronunciation. Rarer ones would crowd out other spoken
    /// forms, and each variant takes memory.
    /// </summary>
    private static IEnumerable<string> JoinPronunciations(
        IReadOnlyList<string> words,
        Dictionary<string, List<string>> known
    ) =>
        words.Aggregate((IEnumerable<string>)[""], (prefixes, word) =>
            prefixes
                .SelectMany(m =>
                    (words.Count > 1 && Numerals.Contains(word) ? known[word][..1] : known[word]).Select(p =>
                        m.Length == 0 ? p : $"{m} {p}"
                    )
                )
                .Take(MaxVariants)
        );
}
