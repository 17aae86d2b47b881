using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary>Takes the second factors and the rules of signing in from a replaced folder that is newer than the backup.</summary>
/// <param name="restored">The restored <c>jarvis.db</c>.</param>
/// <param name="replaced">The replaced folder.</param>
/// <param name="reencrypt">Returns a secret of the replaced folder in a form that the restored keys can decrypt.</param>
/// <param name="changes">Receives a sentence for each change.</param>
internal sealed class SignInRevocations(
    RawDatabase restored,
    ReplacedData replaced,
    Func<string, string, string> reencrypt,
    List<string> changes
)
{
    private const string Factors = "second_factors";
    private const string Passkeys = "passkeys";
    private const string Policy = "second_factor_policy";
    private const string Provider = "oidc_provider";

    public void Apply()
    {
        // A password file that counts as new would make its account an administrator again.
        replaced.GetRows("password_file").ForEach(row => restored.Copy("password_file", row));
        if (!restored.HasTable(Factors))
        {
            return;
        }

        restored.ReadTable("accounts").ForEach(account => KeepCurrentFactors(account.GetText("name")));
        KeepStricterPolicy();
        KeepCurrentMappings();
    }

    private static List<RawRow> SelectOwn(List<RawRow> rows, string user) =>
        rows.FindAll(row => row.GetText("user") == user);

    private static string Summarize(List<RawRow> factors, List<RawRow> passkeys) =>
        string.Join(
            ' ',
            factors
                .Select(row => row.GetText("totp_secret") + row.GetText("recovery_code_hashes"))
                .Concat(passkeys.Select(row => Convert.ToHexString((byte[])row["id"]!)).Order(StringComparer.Ordinal))
        );

    private void KeepCurrentFactors(string user)
    {
        var factors = SelectOwn(replaced.GetRows(Factors), user);
        var passkeys = SelectOwn(replaced.GetRows(Passkeys), user);
        var earlier = Summarize(
            SelectOwn(restored.ReadTable(Factors), user),
            SelectOwn(restored.ReadTable(Passkeys), user)
        );
        restored.Run("DELETE FROM second_factors WHERE user = $0", user);
        factors.ForEach(row => restored.Copy(Factors, row));
        passkeys.ForEach(row => restored.Copy(Passkeys, row));
        if (factors.FirstOrDefault()?["totp_secret"] is string secret)
        {
            var readable = reencrypt(TotpCodes.GetSecretPurpose(user), secret);
            restored.Run("UPDATE second_factors SET totp_secret = $1 WHERE user = $0", user, readable);
        }

        if (earlier != Summarize(factors, passkeys))
        {
            changes.Add($"Kept the current second factors of {user}.");
        }
    }

    private void KeepStricterPolicy()
    {
        const string tighten = """
            UPDATE second_factor_policy SET
                required_for_viewers = max(required_for_viewers, $0),
                required_for_operators = max(required_for_operators, $1),
                required_for_admins = max(required_for_admins, $2),
                operator_passkey_approval = min(operator_passkey_approval, $3)
            WHERE required_for_viewers < $0 OR required_for_operators < $1 OR required_for_admins < $2
                OR operator_passkey_approval > $3
            """;
        if (replaced.GetRows(Policy) is not [var policy])
        {
            return;
        }

        restored.Run("INSERT OR IGNORE INTO second_factor_policy VALUES ($0, 0, 0, 0, 0)", policy["id"]);
        var changed = restored.Run(
            tighten,
            policy["required_for_viewers"],
            policy["required_for_operators"],
            policy["required_for_admins"],
            policy["operator_passkey_approval"]
        );
        if (changed > 0)
        {
            changes.Add("Kept the stricter two-factor policy.");
        }
    }

    // The next sign-in would otherwise give an account the role of its earlier mapping.
    private void KeepCurrentMappings()
    {
        foreach (var link in replaced.GetRows("oidc_links"))
        {
            restored.Run(
                "UPDATE oidc_links SET \"groups\" = $1 WHERE user_name = $0",
                link["user_name"],
                link["groups"]
            );
        }

        if (ReadSettings(restored.ReadTable(Provider)) is not { } earlier)
        {
            return;
        }

        var current = ReadSettings(replaced.GetRows(Provider));
        var settings = earlier with
        {
            Enabled = earlier.Enabled && current is { Enabled: true } && current.Issuer == earlier.Issuer,
            Mappings = current?.Mappings ?? earlier.Mappings,
        };
        if (settings.Enabled != earlier.Enabled || !settings.Mappings.SequenceEqual(earlier.Mappings))
        {
            restored.Run(
                "UPDATE oidc_provider SET settings = json_set(settings, '$.enabled', json($0), '$.mappings', json($1))",
                settings.Enabled ? "true" : "false",
                JsonSerializer.SerializeToNode(settings, OidcJson.Default.OidcSettings)!["mappings"]!.ToJsonString()
            );
            changes.Add(
                settings.Enabled == earlier.Enabled
                    ? "Kept the current group mappings of single sign-on."
                    : "Turned off single sign-on."
            );
        }
    }

    private static OidcSettings? ReadSettings(List<RawRow> providers) =>
        providers is [var provider]
            ? JsonSerializer.Deserialize(provider.GetText("settings"), OidcJson.Default.OidcSettings)
            : null;
}
