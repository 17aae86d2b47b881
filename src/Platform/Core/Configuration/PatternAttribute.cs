using System.ComponentModel.DataAnnotations;
using System.Diagnostics.CodeAnalysis;
using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

/// <summary>Requires a value to match a pattern. Unlike its base class, it does not throw if the match times out.</summary>
[AttributeUsage(AttributeTargets.Property | AttributeTargets.Field | AttributeTargets.Parameter)]
internal sealed class PatternAttribute([StringSyntax(StringSyntaxAttribute.Regex)] string pattern)
    : RegularExpressionAttribute(pattern)
{
    // A pause of the process can cause one timeout. A value that is too slow to check causes two, and is invalid.
    public override bool IsValid(object? value) => TryMatch(value) ?? TryMatch(value) ?? false;

    private bool? TryMatch(object? value)
    {
        try
        {
            return base.IsValid(value);
        }
        catch (RegexMatchTimeoutException)
        {
            return null;
        }
    }
}
