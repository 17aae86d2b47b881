using System.Globalization;
using System.Text.Json.Serialization;

namespace Jarvis.Safety;

/// <summary>The ID of a guest, unique within its cluster.</summary>
[JsonConverter(typeof(VmIdConverter))]
public readonly record struct VmId
{
    public const int Least = 100;
    public const int Most = 999_999_999;

    private VmId(int value) => Value = value;

    public int Value { get; }

    public static string Legal => $"an integer from {Least} to {Most}";

    public static bool TryCreate(long number, out VmId id)
    {
        var isValid = number is >= Least and <= Most;
        id = isValid ? new((int)number) : default;
        return isValid;
    }

    public override string ToString() => Value.ToString(CultureInfo.InvariantCulture);
}
