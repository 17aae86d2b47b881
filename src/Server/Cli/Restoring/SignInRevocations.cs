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
    private const string ProviderTable = "oidc_provider";
    private const string ProviderKind = "oidc-provider";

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

    private static SecondFactorPolicy? ReadPolicy(List<RawRow> documents, List<RawRow> rows)
    {
        if (documents is [var document])
        {
            return JsonSerializer.Deserialize(document.GetText("json"), SecondFactorPolicy.Kind.Json);
        }

        return rows is [var row]
            ? new(
                row.GetNumber("required_for_viewers") != 0,
                row.GetNumber("required_for_operators") != 0,
                row.GetNumber("required_for_admins") != 0,
                row.GetNumber("operator_passkey_approval") != 0
            )
            : null;
    }

    private void KeepStricterPolicy()
    {
        var kind = SecondFactorPolicy.Kind.Name;
        if (ReadPolicy(replaced.GetDocuments(kind), replaced.GetRows(Policy)) is not { } current)
        {
            return;
        }

        var earlier = ReadPolicy(restored.ReadDocuments(kind), restored.ReadTable(Policy)) ?? new();
        var stricter = new SecondFactorPolicy(
            earlier.RequiredForViewers || current.RequiredForViewers,
            earlier.RequiredForOperators || current.RequiredForOperators,
            earlier.RequiredForAdmins || current.RequiredForAdmins,
            earlier.OperatorPasskeyApproval && current.OperatorPasskeyApproval
        );
        if (stricter != earlier)
        {
            SavePolicy(stricter);
            changes.Add("Kept the stricter two-factor policy.");
        }
    }

    private void SavePolicy(SecondFactorPolicy policy)
    {
        // The policy had a table before format 6.
        if (restored.HasTable(Policy))
        {
            restored.Run(
                "INSERT OR REPLACE INTO second_factor_policy VALUES (1, $0, $1, $2, $3)",
                policy.RequiredForViewers,
                policy.RequiredForOperators,
                policy.RequiredForAdmins,
                policy.OperatorPasskeyApproval
            );
            return;
        }

        restored.Run(
            "INSERT INTO documents (kind, id, json) VALUES ($0, '', $1) ON CONFLICT (kind, id) DO UPDATE SET json = $1",
            SecondFactorPolicy.Kind.Name,
            JsonSerializer.Serialize(policy, SecondFactorPolicy.Kind.Json)
        );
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

        var documents = restored.ReadDocuments(ProviderKind);
        if (ReadSettings(documents, restored.ReadTable(ProviderTable)) is not { } earlier)
        {
            return;
        }

        var current = ReadSettings(replaced.GetDocuments(ProviderKind), replaced.GetRows(ProviderTable));
        var settings = earlier with
        {
            Enabled = earlier.Enabled && current is { Enabled: true } && current.Issuer == earlier.Issuer,
            Mappings = current?.Mappings ?? earlier.Mappings,
        };
        if (settings.Enabled != earlier.Enabled || !settings.Mappings.SequenceEqual(earlier.Mappings))
        {
            WriteSettings(documents.FirstOrDefault(), settings);
            changes.Add(
                settings.Enabled == earlier.Enabled
                    ? "Kept the current group mappings of single sign-on."
                    : "Turned off single sign-on."
            );
        }
    }

    private void WriteSettings(RawRow? document, OidcSettings settings)
    {
        var mappings = JsonSerializer.SerializeToNode(settings, OidcJson.Default.OidcSettings)!["mappings"]!;
        if (document is not null)
        {
            restored.SetDocumentField(document, "$.enabled", settings.Enabled);
            restored.SetDocumentField(document, "$.mappings", mappings);
            return;
        }

        restored.Run(
            "UPDATE oidc_provider SET settings = json_set(settings, '$.enabled', json($0), '$.mappings', json($1))",
            settings.Enabled ? "true" : "false",
            mappings.ToJsonString()
        );
    }

    // Before format 6, the provider had its own table.
    private static OidcSettings? ReadSettings(List<RawRow> documents, List<RawRow> rows)
    {
        var json = documents.FirstOrDefault()?.GetText("json") ?? rows.FirstOrDefault()?.GetText("settings");
        return json is null ? null : JsonSerializer.Deserialize(json, OidcJson.Default.OidcSettings);
    }
}
