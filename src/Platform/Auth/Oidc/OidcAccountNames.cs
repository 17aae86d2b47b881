using System.Globalization;

namespace Jarvis.Platform.Auth;

/// <summary>Derives valid account names from the name that a provider reports.</summary>
internal static class OidcAccountNames
{
    private const int MaxBaseLength = 56;
    private const int MaxCandidates = 999;

    /// <summary>Returns the names to try in order: <c>alice</c>, <c>alice-2</c>, <c>alice-3</c> and so on.</summary>
    public static IEnumerable<string> GetCandidates(string? preferredName)
    {
        var characters = Account
            .NormalizeName((preferredName ?? "").Split('@')[0])
            .Select(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '_' ? c : '-')
            .SkipWhile(c => !char.IsAsciiLetterOrDigit(c))
            .Take(MaxBaseLength);
        var name = string.Concat(characters) is { Length: > 0 } valid ? valid : "user";
        return Enumerable
            .Range(2, MaxCandidates - 1)
            .Select(number => string.Create(CultureInfo.InvariantCulture, $"{name}-{number}"))
            .Prepend(name);
    }
}
