using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Simulator.Access;

/// <summary>Issues and verifies signed login tickets, console tickets and CSRF tokens.</summary>
internal sealed class TicketService(TimeProvider clock)
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromHours(2);
    private static readonly TimeSpan ConsoleLifetime = TimeSpan.FromSeconds(40);
    private static readonly TimeSpan MaxClockSkew = TimeSpan.FromMinutes(5);
    private readonly byte[] key = RandomNumberGenerator.GetBytes(32);
    private readonly byte[] csrfKey = RandomNumberGenerator.GetBytes(32);

    public string Issue(string user)
    {
        var text = $"PVE:{user}:{Now():X8}";
        return $"{text}::{Sign(text)}";
    }

    public string IssueConsole(string user, string path)
    {
        var text = $"PVEVNC:{Now():X8}";
        return $"{text}::{Sign($"{text}:{user}:{path}")}";
    }

    public string IssueCsrf(string user)
    {
        var time = Now().ToString("X8", null);
        return $"{time}:{CsrfDigest(time, user)}";
    }

    /// <summary>Returns the ticket's user, or null if the ticket is forged, expired or dated in the future.</summary>
    public string? Verify(string ticket)
    {
        var separator = ticket.IndexOf("::", StringComparison.Ordinal);
        var parts = separator < 0 ? [] : ticket[..separator].Split(':');
        return
            parts.Length == 3
            && parts[0] == "PVE"
            && IsWithinLifetime(parts[2], Lifetime)
            && FixedTimeEquals(ticket[(separator + 2)..], Sign(ticket[..separator]))
            ? parts[1]
            : null;
    }

    public bool VerifyConsole(string ticket, string user, string path)
    {
        // A vncproxy ticket starts with the eight-character VNC password.
        if (ticket.Length > 8 && ticket.AsSpan(8).StartsWith(":PVEVNC:", StringComparison.Ordinal))
        {
            ticket = ticket[9..];
        }

        var separator = ticket.IndexOf("::", StringComparison.Ordinal);
        return separator > 7
            && ticket.StartsWith("PVEVNC:", StringComparison.Ordinal)
            && IsWithinLifetime(ticket[7..separator], ConsoleLifetime)
            && FixedTimeEquals(ticket[(separator + 2)..], Sign($"{ticket[..separator]}:{user}:{path}"));
    }

    public bool VerifyCsrf(string token, string user)
    {
        var separator = token.IndexOf(':', StringComparison.Ordinal);
        return separator == 8
            && IsWithinLifetime(token[..8], Lifetime)
            && FixedTimeEquals(token[9..], CsrfDigest(token[..8], user));
    }

    private long Now() => clock.GetUtcNow().ToUnixTimeSeconds();

    private bool IsWithinLifetime(string time, TimeSpan lifetime)
    {
        if (!long.TryParse(time, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var issued))
        {
            return false;
        }

        var age = Now() - issued;
        return age > -MaxClockSkew.TotalSeconds && age < lifetime.TotalSeconds;
    }

    private string Sign(string text) => Convert.ToBase64String(HMACSHA512.HashData(key, Encoding.UTF8.GetBytes(text)));

    private string CsrfDigest(string time, string user) =>
        Convert.ToBase64String(HMACSHA256.HashData(csrfKey, Encoding.UTF8.GetBytes($"{time}:{user}"))).TrimEnd('=');

    private static bool FixedTimeEquals(string a, string b) =>
        CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(a), Encoding.UTF8.GetBytes(b));
}
