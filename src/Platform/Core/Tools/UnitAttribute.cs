namespace Jarvis.Platform.Core;

/// <summary>The unit of a number in a tool result, or the kind of a number that has no unit.</summary>
internal enum UnitKind
{
    Count,

    /// <summary>An ID, a port, a position or a code.</summary>
    Identifier,
    GuestId,

    /// <summary>A factor or a score, which may be greater than 1.</summary>
    Ratio,

    /// <summary>A share in which 1 is the whole.</summary>
    Fraction,

    /// <summary>A share in which 100 is the whole.</summary>
    Percent,
    Bytes,
    BytesPerSecond,
    Seconds,
    Days,
    Dollars,
    Microdollars,
    Celsius,
    Watts,
    Volts,
    Rpm,

    /// <summary>The unit varies, and another field of the result names it.</summary>
    StatedInResult,
}

/// <summary>Declares the unit of a number, or of the numbers of a list, in a tool result.</summary>
[AttributeUsage(AttributeTargets.Property | AttributeTargets.Parameter)]
internal sealed class UnitAttribute(UnitKind kind) : Attribute
{
    public UnitKind Kind { get; } = kind;
}
