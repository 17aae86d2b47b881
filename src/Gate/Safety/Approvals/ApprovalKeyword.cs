namespace Jarvis.Safety;

/// <summary>
/// The keyword that a user enters to approve an ORANGE call. It is stored as a hash and compared in constant time.
/// </summary>
public sealed class ApprovalKeyword
{
    [Limit("Minimum characters in the approval passphrase")]
    public const int Shortest = 6;

    [Limit("Maximum characters in the approval passphrase")]
    public const int Longest = 128;
    private readonly KernelContext _context;

    internal ApprovalKeyword(KernelContext context) => _context = context;

    public bool IsSet => _context.Store.Write(transaction => transaction.Settings.IsKeywordSet);

    /// <summary>Whether a keyword is set and, after too many failed attempts, when the lockout ends.</summary>
    public (bool Set, DateTimeOffset? LockedUntil) State =>
        _context.Store.Write(transaction =>
        {
            // The gate's clock stays ahead of a system clock that was set back.
            var now = _context.Clock.Now;
            var remaining = transaction.Settings.KeywordLockedUntil(now) - now;
            return (transaction.Settings.IsKeywordSet, _context.Time.GetUtcNow() + remaining);
        });

    /// <summary>
    /// Clears the keyword at the request of a command run on the server itself. Returns false if none was set.
    /// </summary>
    public bool ForgetAtHost() =>
        _context.Store.Write(transaction =>
        {
            if (!transaction.Settings.IsKeywordSet)
            {
                return false;
            }

            transaction.Settings.ClearKeyword();
            transaction.Audit.Append(
                new AuditEntry
                {
                    Id = _context.AuditEntries.NewId(),
                    Part = AuditPart.Decision,
                    Kind = "host",
                    Actor = "host",
                    Channel = "cli",
                    Tool = "",
                    Tier = Tier.Black,
                    Verdict = "KEYWORD_CLEARED",
                    Approval = "",
                    Digest = "",
                    Payload = "{}",
                }
            );
            return true;
        });

    /// <summary>Sets the keyword, or clears it if null. Requires the admin role.</summary>
    public async Task<Verdict> SetAsync(string? keyword, Caller by, CancellationToken cancellationToken)
    {
        if (
            by is not Caller.Operator { Role: Role.Admin } user
            || await _context.Host.RoleOf(user.User, cancellationToken) != Role.Admin
        )
        {
            return new(VerdictCode.DenyRole, "Only a signed-in administrator can set the approval passphrase.");
        }

        return Save(keyword, user);
    }

    private Verdict Save(string? keyword, Caller.Operator by)
    {
        if (keyword is not null && (keyword.Length is < Shortest or > Longest || keyword.Any(char.IsControl)))
        {
            return new(
                VerdictCode.DenyArgs,
                $"The approval passphrase must be {Shortest} to {Longest} characters long, without control characters."
            );
        }

        try
        {
            return _context.Store.Write(transaction =>
            {
                if (keyword is null)
                {
                    transaction.Settings.ClearKeyword();
                }
                else
                {
                    transaction.Settings.SetKeyword(keyword, _context.Rules.Options.KeywordRounds);
                }

                transaction.Audit.Append(
                    AuditEntryFactory.Create(
                        _context.AuditEntries.NewId(),
                        AuditPart.Decision,
                        by,
                        new Turn("settings", ""),
                        "",
                        Tier.Black,
                        keyword is null ? "KEYWORD_CLEARED" : "KEYWORD_SET",
                        []
                    )
                );
                return new Verdict(
                    VerdictCode.AllowLogged,
                    keyword is null
                        ? "The approval passphrase was cleared. ORANGE calls are refused until a new one is set."
                        : "The approval passphrase was set."
                );
            });
        }
        catch (StoreUnavailableException e)
        {
            return new(VerdictCode.DenyState, e.Message);
        }
    }
}
