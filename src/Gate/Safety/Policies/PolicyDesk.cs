using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>
/// Reads and updates the safety policy. A change invalidates pending approval requests, because they were shown under
/// the old rules.
/// </summary>
public sealed class PolicyDesk
{
    private readonly KernelContext _context;

    internal PolicyDesk(KernelContext context) => _context = context;

    /// <summary>The stored policy, or null if none was set and only the configuration applies.</summary>
    public PolicyState? State => _context.Rules.Policy;

    /// <summary>The stored policy, or the default derived from the configuration.</summary>
    public Policy Current => _context.Rules.Policy?.Policy ?? Policy.FromOptions(_context.Rules.Configured);

    /// <summary>A hash that changes with any tool, tier or rule.</summary>
    public string Version => _context.Rules.Version;

    public async Task<Verdict> SetAsync(Policy policy, Caller by, CancellationToken cancellationToken)
    {
        if (
            by is not Caller.Operator { Role: Role.Admin } user
            || await _context.Host.RoleOf(user.User, cancellationToken) != Role.Admin
        )
        {
            return new(VerdictCode.DenyRole, "Only a signed-in administrator can change the policy.");
        }

        if (policy.Validate() is { } refusal)
        {
            return refusal;
        }

        var stored = new StoredPolicy(
            JsonSerializer.Serialize(policy, SafetyJson.Default.Policy),
            user.User,
            _context.Time.GetUtcNow()
        );
        try
        {
            _context.Store.Write(transaction =>
            {
                var payload = new JsonObject
                {
                    ["policy"] = JsonNode.Parse(stored.Text),
                    ["before"] = transaction.Settings.GetPolicy() is { } previous
                        ? JsonNode.Parse(previous.Text)
                        : null,
                };
                transaction.Settings.SetPolicy(stored);
                transaction.Audit.Append(
                    AuditEntryFactory.Create(
                        _context.AuditEntries.NewId(),
                        AuditPart.Decision,
                        by,
                        new Turn("settings", ""),
                        "",
                        Tier.Black,
                        "POLICY_SET",
                        payload
                    )
                );
            });
            // Reload under the store's lock, so that the last of two concurrent updates wins.
            _context.Store.Write(transaction =>
            {
                _context.Rules.Policy = Deserialize(transaction.Settings.GetPolicy());
            });
        }
        catch (StoreUnavailableException e)
        {
            return new(VerdictCode.DenyState, e.Message);
        }

        return new(VerdictCode.AllowLogged, "The policy was saved.");
    }

    /// <exception cref="InvalidDataException">
    /// The stored policy cannot be read. No call is evaluated without it.
    /// </exception>
    internal static PolicyState? Deserialize(StoredPolicy? stored)
    {
        if (stored is null)
        {
            return null;
        }

        try
        {
            return
                JsonSerializer.Deserialize(stored.Text, SafetyJson.Default.Policy) is { } policy
                && policy.Validate() is null
                ? new(policy, stored.By, stored.At, PreparedToolCall.Hash(stored.Text))
                : throw new InvalidDataException("The stored policy is invalid.");
        }
        catch (JsonException e)
        {
            throw new InvalidDataException("The stored policy cannot be read.", e);
        }
    }
}
