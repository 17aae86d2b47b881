using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>
/// The text that a read takes in place of one guest, such as <c>tag:prod node:pve1</c>. A guest must match every term.
/// </summary>
internal sealed partial class ReadSelector
{
    public const string Legal =
        "a selector of *, tag:NAME, node:NAME, pool:NAME or a list such as 101,web, with spaces between its terms";

    private const string All = "*";
    private const string FromPrefix = "from:";

    private readonly string[] _terms;

    private ReadSelector(string[] terms) => _terms = terms;

    public bool SelectsAll => _terms is [All];

    /// <summary>The VMIDs and names in the selector's lists.</summary>
    public IEnumerable<string> ListedGuests => _terms.Where(IsList).SelectMany(term => term.Split(','));

    [GeneratedRegex(
        @"\A(?:\*|(?:tag|node|pool):[A-Za-z0-9_.+/-]{1,100}|from:[0-9]{1,9}|[A-Za-z0-9.-]+(?:,[A-Za-z0-9.-]+)+)\z"
    )]
    private static partial Regex Term { get; }

    /// <summary>Returns null if the text is not a selector. A single VMID or name is not one.</summary>
    public static ReadSelector? Parse(string text)
    {
        var terms = text.Replace(", ", ",", StringComparison.Ordinal).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return terms.Length > 0 && Array.TrueForAll(terms, term => Term.IsMatch(term)) ? new(terms) : null;
    }

    public static int GetVmid(TargetState guest) => int.Parse(guest.Target.Id, CultureInfo.InvariantCulture);

    /// <summary>Digits are always a VMID, never a name.</summary>
    public static bool IsNamed(TargetState guest, string text) =>
        text == (text.All(char.IsAsciiDigit) ? guest.Target.Id : guest.Name);

    public bool Matches(TargetState guest) => Array.TrueForAll(_terms, term => Matches(guest, term));

    /// <summary>Returns the selector of the same guests, from this one on.</summary>
    public string ContinueAt(TargetState guest)
    {
        var filters = _terms.Where(term => !term.StartsWith(FromPrefix, StringComparison.Ordinal));
        return string.Join(' ', filters.Append(FromPrefix + guest.Target.Id));
    }

    public override string ToString() => string.Join(' ', _terms);

    private static bool IsList(string term) => term.Contains(',', StringComparison.Ordinal);

    private static bool Matches(TargetState guest, string term) =>
        term.Split(':') switch
        {
            [All] => true,
            ["tag", var tag] => guest.Tags.Contains(tag, StringComparer.OrdinalIgnoreCase),
            ["node", var node] => guest.Node == node,
            ["pool", var pool] => guest.Pool == pool,
            ["from", var vmid] => GetVmid(guest) >= int.Parse(vmid, CultureInfo.InvariantCulture),
            _ => term.Split(',').Any(text => IsNamed(guest, text)),
        };
}
