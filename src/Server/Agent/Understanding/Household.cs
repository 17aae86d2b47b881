using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Jarvis.Server.Agent.Understanding;

/// <summary>What is asked of the house: who is there, how warm it is, and whether its doors are locked.</summary>
internal static partial class Household
{
    private static readonly string[] Doors = ["door", "doors", "gate", "garage", "lock", "locks"];
    private static readonly string[] Heating = ["thermostat", "thermostats", "heating", "heater", "radiator"];

    // What stands beside a thing's name and is not of it.
    private static readonly string[] Beside =
    [
        "unlock",
        "lock",
        "set",
        "turn",
        "change",
        "raise",
        "lower",
        "put",
        "make",
        "switch",
        "it",
        "to",
        "the",
        "my",
        "our",
        "at",
        "up",
        "down",
        "on",
        "off",
        "for",
        "me",
        "and",
        "in",
        "of",
        "degrees",
        "degree",
        "celsius",
        "fahrenheit",
        "c",
        "f",
        "can",
        "could",
        "would",
        "should",
        "shall",
        "may",
        "will",
        "you",
        "i",
        "want",
        "need",
        "like",
        "please",
        "now",
        "again",
        "temperature",
        "a",
        "bit",
        "is",
        "be",
    ];

    /// <summary>Null when it is about something else.</summary>
    public static Understood? Of(Said said)
    {
        if (said.TooLong)
        {
            return null;
        }

        var text = said.Text.Trim();
        if (WhoIsThere().IsMatch(text))
        {
            return Read("get_who_is_home", []);
        }

        if (CameOrWent().Match(text) is { Success: true } moved)
        {
            return Read(
                "get_presence_history",
                moved.Groups["who"].Value.ToLowerInvariant()
                    is "everybody"
                        or "everyone"
                        or "anybody"
                        or "anyone"
                        or "somebody"
                        or "someone"
                    ? []
                    : new() { ["person"] = moved.Groups["who"].Value }
            );
        }

        // A guest is unlocked, too, and has no door; a lock that is removed is that of a guest.
        if (
            said.Has(Doors)
            && !said.Has("remove", "clear", "release")
            && said.Has("unlock", "unlocked", "lock", "locked", "locks", "open", "closed")
        )
        {
            return Door(said);
        }

        var warm = said.Has(Heating);
        return warm
            || said.Has("temperature")
                && Degrees(said) is not null
                && said.Has("set", "change", "raise", "lower", "turn")
                ? Thermostat(said)
            : HowWarm().IsMatch(text) ? Read("get_thermostat_status", [])
            : null;
    }

    private static Understood? Door(Said said)
    {
        if (said.Begins("open", "close", "shut"))
        {
            return null;
        }

        var verb =
            said.Has("status", "state") ? null
            : said.Has("unlock") ? "unlock"
            : said.Words.Select((w, i) => (w, i)).Any(p => p.w is "lock" && !IsNoun(said.Words, p.i)) ? "lock"
            : null;
        var wish = verb is null ? Wish.Question : WishOf(said, verb);
        if (wish is Wish.Question && !Supposes(said))
        {
            return said.Has("locked", "unlocked", "lock", "locks", "open", "closed")
                ? Read("get_lock_status", [])
                : null;
        }

        var name = Name(said);
        if (name.Length == 0)
        {
            name = "door";
        }

        return Deed(
            $"{verb}_door",
            new() { ["door"] = name },
            verb is "unlock" ? Understanding.Deed.Unlock : Understanding.Deed.Change,
            wish
        );
    }

    private static Understood? Thermostat(Said said)
    {
        var (degrees, off) = (Degrees(said), said.Has("off"));
        var wish =
            degrees is null
            && !off
            && !said.HasPhrase(
                "heating on",
                "thermostat on",
                "heater on",
                "on the heating",
                "on the heater",
                "on the thermostat"
            )
                ? Wish.Question
                : WishOf(said, "set");
        if (wish is Wish.Question && !Supposes(said))
        {
            return Read("get_thermostat_status", []);
        }

        var name = Name(said);
        var arguments = new JsonObject { ["thermostat"] = name.Length == 0 ? "thermostat" : name };
        if (degrees is { } wanted)
        {
            arguments["temperature"] = wanted;
        }
        else
        {
            arguments["mode"] = off ? "off" : "heat";
        }

        return Deed("set_thermostat", arguments, Understanding.Deed.Change, wish);
    }

    private static Understood Deed(string tool, JsonObject arguments, Deed deed, Wish wish)
    {
        var calls = new Understood.Calls([new(tool, arguments)], Topic.Home, wish is Wish.Request) { Deed = deed };
        return wish is Wish.Question ? new Understood.Would(calls) : calls;
    }

    private static Understood.Calls Read(string tool, JsonObject arguments) =>
        new([new(tool, arguments)], Topic.Home, true);

    // Of locking and turning nothing else here is asked; the form of the sentence is that of any other request.
    private static Wish WishOf(Said said, string verb) =>
        Wishes
            .Of(
                said.As([
                    .. said.Words.Select(
                        (w, i) =>
                            w == verb && !IsNoun(said.Words, i)
                            || verb is "set" && w is "turn" or "switch" or "put" or "raise" or "lower"
                                ? "set"
                            : Doors.Contains(w) || Heating.Contains(w) ? Said.Name
                            : w
                    ),
                ])
            )
            .Wish;

    internal static bool Supposes(Said said) =>
        said.HasPhrase(
            "should i",
            "can i",
            "could i",
            "shall i",
            "may i",
            "what if",
            "how do i",
            "how can i",
            "is it safe to"
        );

    // The lock of the garage, a lock.
    private static bool IsNoun(IReadOnlyList<string> words, int at) =>
        at > 0
        && words[at - 1]
            is "the"
                or "a"
                or "door"
                or "my"
                or "smart"
                or "front"
                or "back"
                or "which"
                or "any"
                or "every";

    private static string Name(Said said) =>
        string.Join(
            ' ',
            said.Words.Where(
                (w, i) =>
                    w.Length > 0
                    && !char.IsAsciiDigit(w[0])
                    && (!Beside.Contains(w) || w is "lock" && IsNoun(said.Words, i))
            )
        );

    private static double? Degrees(Said said) =>
        Number().Match(said.Text) is { Success: true } number
        && double.TryParse(
            number.Value.Replace(',', '.'),
            NumberStyles.AllowDecimalPoint,
            CultureInfo.InvariantCulture,
            out var degrees
        )
            ? degrees
            : null;

    [GeneratedRegex(
        @"\b(?:who(?:['’]s| is| all is)?|is (?:any|some)(?:one|body)|(?:any|some)(?:one|body)|is every(?:one|body)|are (?:we|they) all|where is every(?:one|body)) (?:still |already |currently )?(?:at )?(?:home|(?:in|at) the house)\b(?![\s-]*assistant)|\bwhere(?:['’]s| is) every(?:one|body)\b",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex WhoIsThere();

    [GeneratedRegex(
        @"\bwhen did (?<who>[\p{L}-]{2,40}) (?:leave(?: home| the house)?|come home|get home|arrive(?: home)?|go out)\W*$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex CameOrWent();

    [GeneratedRegex(
        @"\bhow (?:warm|cold|hot) is it(?: in(?:side)?(?: the house| here)?| at home)?\W*$|\btemperature (?:inside|at home|in the house|indoors)\b",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex HowWarm();

    [GeneratedRegex(@"(?<![\w.,])\d{1,3}(?:[.,]\d)?(?![\d:])", RegexOptions.CultureInvariant)]
    private static partial Regex Number();
}
