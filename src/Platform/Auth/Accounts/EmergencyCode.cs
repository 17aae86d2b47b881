using System.Security.Cryptography;
using System.Text;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>
/// A one-time sign-in code for the administrator while the database is unavailable and there is no password file.
/// Anyone who can read the server's console can use it.
/// </summary>
public sealed class EmergencyCode(OperatorConsole console, AdminPasswordFile admin, TimeProvider time)
{
    // Omits I, L, O and U, which are easily misread. 25 characters from an alphabet of 32 give 125 bits.
    private const string Alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private const int Length = 25;

    [Limit("Lifetime of the code for the emergency sign-in")]
    internal static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(15);

    [Limit("Minimum time between two codes for the emergency sign-in")]
    internal static readonly TimeSpan MinPrintInterval = TimeSpan.FromMinutes(1);
    private readonly Lock _lock = new();
    private byte[]? _code;
    private long? _createdAt;

    private TimeSpan Age => _createdAt is { } timestamp ? time.GetElapsedTime(timestamp) : TimeSpan.MaxValue;

    /// <summary>Prints a new code, unless an unused one is still valid or one was printed very recently.</summary>
    public void PrintIfNeeded()
    {
        lock (_lock)
        {
            if (Age < (_code is null ? MinPrintInterval : Lifetime))
            {
                return;
            }

            var code = RandomNumberGenerator.GetString(Alphabet, Length);
            _code = Encoding.ASCII.GetBytes(code);
            _createdAt = time.GetTimestamp();
            console.WriteLine(
                $"""

                The database is unavailable, so passwords cannot be verified. To sign in once,
                enter this username and use the code as the password within {Durations.FormatMinutes(Lifetime)}:

                    {admin.User}
                    {string.Join('-', code.Chunk(5).Select(group => new string(group)))}

                """
            );
        }
    }

    /// <summary>Consumes the code if <paramref name="text"/> matches it, ignoring case, hyphens and spaces.</summary>
    public bool TryConsume(string text)
    {
        var entered = Encoding.ASCII.GetBytes(
            text.Where(char.IsAsciiLetterOrDigit).Select(char.ToUpperInvariant).Take(Length + 1).ToArray()
        );
        lock (_lock)
        {
            if (_code is null || Age >= Lifetime || !CryptographicOperations.FixedTimeEquals(_code, entered))
            {
                return false;
            }

            _code = null;
            return true;
        }
    }
}
