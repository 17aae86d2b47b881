using System.Collections.Frozen;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Jarvis.Server.Voice;

/// <summary>How words sound, in the phones of the acoustic model: as its dictionary has them, names also as people say them.</summary>
internal static partial class Pronunciations
{
    private const int MostSpelled = 4;
    private const int MostWays = 12;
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

    /// <summary>The International Phonetic Alphabet as espeak-ng writes English in it, the longest first.</summary>
    private static readonly (string Ipa, string Phones)[] Sounds =
    [
        .. "tʃ=CH dʒ=JH aɪ=AY aʊ=AW eɪ=EY oʊ=OW ɔɪ=OY iː=IY uː=UW ɑː=AA ɔː=AO ɜː=ER ɚ=ER æ=AE ɛ=EH ɪ=IH ʊ=UH ʌ=AH ə=AH ɐ=AH ᵻ=IH i=IY u=UW ɑ=AA ɔ=AO θ=TH ð=DH ʃ=SH ʒ=ZH ŋ=NG ɹ=R ɾ=D ʔ=T j=Y b=B d=D f=F ɡ=G h=HH k=K l=L m=M n=N p=P s=S t=T v=V w=W z=Z o=OW e=EH a=AA"
            .Split(' ')
            .Select(s => s.Split('='))
            .Select(s => (s[0], s[1])),
    ];

    /// <summary>Lines of a dictionary for these words.</summary>
    /// <param name="words">In lower case.</param>
    /// <param name="dictionary">The whole dictionary's lines.</param>
    /// <param name="guess">The International Phonetic Alphabet for words that it lacks, each on its line.</param>
    public static async Task<string> OfAsync(
        IEnumerable<string> words,
        IEnumerable<string> dictionary,
        Func<IReadOnlyList<string>, Task<IReadOnlyList<string>>> guess
    )
    {
        var ways = words
            .Distinct(StringComparer.Ordinal)
            .ToDictionary(w => w, w => Ways(w).Take(MostWays).ToList(), StringComparer.Ordinal);
        var parts = ways.Values.SelectMany(w => w).SelectMany(w => w).ToHashSet(StringComparer.Ordinal);
        Dictionary<string, List<string>> known = new(StringComparer.Ordinal);
        foreach (var line in dictionary)
        {
            var space = line.IndexOf(' ', StringComparison.Ordinal);
            if (space <= 0)
            {
                continue;
            }

            var word = line[..(line.IndexOf('(', 0, space) is > 0 and var at ? at : space)];
            if (!parts.Contains(word))
            {
                continue;
            }

            if (!known.TryGetValue(word, out var said))
            {
                known[word] = said = [];
            }

            said.Add(line[(space + 1)..].Trim());
        }

        var unknown = parts.Where(p => !known.ContainsKey(p)).ToList();
        if (unknown.Count > 0)
        {
            foreach (var (word, ipa) in unknown.Zip(await guess(unknown)))
            {
                if (Phones(ipa) is { Length: > 0 } phones)
                {
                    known[word] = [phones];
                }
            }
        }

        var lines = new StringBuilder();
        foreach (var (word, all) in ways)
        {
            var number = 0;
            var sounds = all.Where(w => w.All(known.ContainsKey)).SelectMany(w => Joined(w, known)).ToList();
            // Many leave out an r and say the vowel before it longer, some gliding on to another; were it as short as in "stop", each "start" of theirs would be a "stop".
            foreach (
                var phones in sounds
                    .Concat(Silent("AA AA"))
                    .Concat(Silent("AA AH"))
                    .Distinct(StringComparer.Ordinal)
                    .Take(MostWays)
            )
            {
                lines.Append(CultureInfo.InvariantCulture, $"{word}{(++number == 1 ? "" : $"({number})")} {phones}\n");
            }

            IEnumerable<string> Silent(string vowels) => sounds.Select(s => SilentR.Replace(s, vowels));
        }

        return lines.ToString();
    }

    /// <summary>The words by which one may be said: <c>pve1</c> is "p v e one", and <c>104</c> "one oh four" or "one hundred four".</summary>
    internal static IEnumerable<IReadOnlyList<string>> Ways(string word)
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
                (made, run) =>
                {
                    var ways =
                        char.IsAsciiDigit(run[0]) ? Numbers(run)
                        : word.Length > run.Length && run.Length <= MostSpelled || run.Length is > 1 and < MostSpelled
                            ?
                            [
                                [run],
                                [.. run.Select(l => $"{l}")],
                            ]
                        :
                        [
                            [run],
                        ];
                    return made.SelectMany(m => ways.Select(w => (IReadOnlyList<string>)[.. m, .. w])).Take(MostWays);
                }
            );
    }

    private static IEnumerable<IReadOnlyList<string>> Numbers(string digits)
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

        var (number, rest) = (int.Parse(digits, CultureInfo.InvariantCulture), (List<string>)[]);
        if (number % 100 is > 0 and < 20 and var few)
        {
            rest = [Units[few]];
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

    internal static string Phones(string ipa)
    {
        List<string> phones = [];
        for (var at = 0; at < ipa.Length; )
        {
            var sound = Array.Find(Sounds, s => string.CompareOrdinal(ipa, at, s.Ipa, 0, s.Ipa.Length) == 0);
            if (sound.Phones is not null)
            {
                phones.Add(sound.Phones);
            }

            at += sound.Ipa?.Length ?? 1;
        }

        return string.Join(' ', phones);
    }

    /// <summary>Number words among others sound as they mostly do: the rarer sounds of each would crowd out other ways to say the whole, and each way takes memory.</summary>
    private static IEnumerable<string> Joined(IReadOnlyList<string> words, Dictionary<string, List<string>> known) =>
        words.Aggregate((IEnumerable<string>)[""], (made, word) =>
            made.SelectMany(m =>
                    (words.Count > 1 && Numerals.Contains(word) ? known[word][..1] : known[word]).Select(p =>
                        m.Length == 0 ? p : $"{m} {p}"
                    )
                )
                .Take(MostWays)
        );
}
