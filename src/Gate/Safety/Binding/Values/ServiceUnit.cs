using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>A systemd unit, normalized to its full name: <c>corosync</c> equals <c>corosync.service</c>.</summary>
[JsonConverter(typeof(TextValueConverter<ServiceUnit>))]
public readonly partial record struct ServiceUnit : ITextValue<ServiceUnit>
{
    private ServiceUnit(string value) => Value = value;

    public string Value { get; }

    public static string Legal => "a systemd unit: letters, digits and : _ . @ -, at most 200 characters";

    public static bool TryParse(string text, out ServiceUnit value)
    {
        var isValid = Pattern().IsMatch(text);
        value = isValid ? new(AddDefaultSuffix(text)) : default;
        return isValid;
    }

    public override string ToString() => Value;

    private static string AddDefaultSuffix(string name) =>
        UnitSuffixes.Any(suffix => name.EndsWith(suffix, StringComparison.Ordinal)) ? name : name + ".service";

    private static readonly string[] UnitSuffixes =
    [
        ".service",
        ".socket",
        ".timer",
        ".target",
        ".mount",
        ".automount",
        ".path",
        ".slice",
        ".scope",
        ".device",
        ".swap",
    ];

    [GeneratedRegex(@"\A[a-zA-Z0-9][a-zA-Z0-9:_.@\-]{0,199}\z")]
    private static partial Regex Pattern();
}
