using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Platform.Auth;

/// <summary>Single-use codes that replace a lost factor. Each has 80 random bits, so a fast hash is enough.</summary>
internal static class RecoveryCodes
{
    // Omits I, L, O and U, which are easily misread.
    private const string Alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

    [Limit("Recovery codes per account")]
    private const int CodesPerAccount = 10;
    private const int Length = 16;
    private const int GroupLength = 4;

    /// <summary>Returns new codes, and their hashes in the format of the database column.</summary>
    public static (IReadOnlyList<string> Codes, string Hashes) Create(string user)
    {
        var codes = Enumerable.Range(0, CodesPerAccount).Select(_ => CreateCode()).ToList();
        return (codes, string.Join(' ', codes.Select(code => Hash(user, code))));
    }

    public static List<string> GetHashes(SecondFactorRow row) =>
        [.. row.RecoveryCodeHashes.Split(' ', StringSplitOptions.RemoveEmptyEntries)];

    public static int CountUnused(SecondFactorRow row) => GetHashes(row).Count;

    /// <summary>Removes the code from <paramref name="row"/> if it is valid. Ignores case, hyphens and spaces.</summary>
    public static SecondFactorResult Consume(SecondFactorRow row, string code)
    {
        var hashes = GetHashes(row);
        if (!hashes.Remove(Hash(row.UserName, code)))
        {
            return new SecondFactorResult.Refused("The code is incorrect or was already used.");
        }

        row.RecoveryCodeHashes = string.Join(' ', hashes);
        // The user must be able to use the authenticator app again after an attacker's guesses.
        row.TotpFailures = 0;
        row.TotpBlockedUntil = null;
        return new SecondFactorResult.Verified($"a recovery code ({hashes.Count} left)", UsedRecoveryCode: true);
    }

    private static string CreateCode() =>
        string.Join(
            '-',
            RandomNumberGenerator.GetString(Alphabet, Length).Chunk(GroupLength).Select(group => new string(group))
        );

    private static string Hash(string user, string code)
    {
        var normalized = string.Concat(code.Where(char.IsAsciiLetterOrDigit).Select(char.ToUpperInvariant));
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{user}\n{normalized}")));
    }
}
