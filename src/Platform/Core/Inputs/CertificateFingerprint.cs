using System.ComponentModel.DataAnnotations;
using System.Diagnostics.CodeAnalysis;
using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

/// <summary>Parses a certificate's SHA-256 fingerprint as Proxmox, browsers and openssl print it.</summary>
internal static partial class CertificateFingerprint
{
    /// <summary>On success, the result is upper-case hex pairs separated by colons.</summary>
    public static bool TryParse(string text, [NotNullWhen(true)] out string? fingerprint)
    {
        var digits = GetDigits(text);
        fingerprint = null;
        if (digits.Length != 64 || !digits.All(char.IsAsciiHexDigit))
        {
            return false;
        }

        fingerprint = string.Join(':', digits.ToUpperInvariant().Chunk(2).Select(pair => new string(pair)));
        return true;
    }

    /// <summary>Returns invalid text unchanged, so that validation can report it.</summary>
    public static string Normalize(string text) => TryParse(text, out var fingerprint) ? fingerprint : text;

    public static string? NormalizeOptional(string? text) => string.IsNullOrWhiteSpace(text) ? null : Normalize(text);

    /// <summary>Returns null for a valid fingerprint.</summary>
    public static string? GetError(string text)
    {
        if (TryParse(text, out _))
        {
            return null;
        }

        var digits = GetDigits(text);
        return digits.Length == 40 && digits.All(char.IsAsciiHexDigit)
            ? "This is a SHA-1 fingerprint. Use the SHA-256 fingerprint: openssl x509 -noout -fingerprint -sha256."
            : "A SHA-256 fingerprint has 64 hexadecimal digits, with or without colons.";
    }

    private static string GetDigits(string text) =>
        Separator().Replace(PastedText.Clean(Label().Replace(PastedText.Clean(text), "")), "");

    [GeneratedRegex(@"\A(?:(?:\(?sha-?(?:256|1)\)?|fingerprint)\s*)+[=:]?", RegexOptions.IgnoreCase)]
    private static partial Regex Label();

    [GeneratedRegex(@"[\s:-]")]
    private static partial Regex Separator();
}

/// <summary>Validates an optional certificate fingerprint.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class CertificateFingerprintAttribute : ValidationAttribute
{
    protected override ValidationResult? IsValid(object? value, ValidationContext validationContext) =>
        value is string text && CertificateFingerprint.GetError(text) is { } error
            ? new ValidationResult(error, [validationContext.MemberName ?? validationContext.DisplayName])
            : ValidationResult.Success;
}
