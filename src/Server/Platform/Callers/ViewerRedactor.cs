using System.Diagnostics.CodeAnalysis;
using System.Security.Claims;
using Jarvis.Safety;

namespace Jarvis.Server.Platform.Callers;

/// <summary>
/// Redacts secrets in free text from Proxmox, by the same rules as in tool results. Operators get the original text,
/// because they edit notes and would otherwise save the redacted form.
/// </summary>
internal static class ViewerRedactor
{
    private static readonly SecretRedactor Redactor = new([]);

    public static bool AppliesTo(ClaimsPrincipal user) => !user.IsInRole("operator") && !user.IsInRole("admin");

    [return: NotNullIfNotNull(nameof(text))]
    public static string? Redact(string? text) => text is null ? null : Redactor.Redact(text);
}
