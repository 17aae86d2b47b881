using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>A row of <c>api-reads.tsv</c>: the review of one GET of the Proxmox API.</summary>
/// <param name="Path">The path.</param>
/// <param name="MinRole">Null if the read is refused.</param>
/// <param name="NeedsWholeCluster">True for a path of no guest, and for the access <c>unscoped</c>.</param>
/// <param name="Parameters">The allowed query parameters.</param>
/// <param name="Mask">Hides the secrets of an answer.</param>
/// <param name="FilteredWithout">
/// The privileges, as <c>PATH:PRIVILEGE</c> or <c>backups</c>, without which Proxmox silently leaves out rows.
/// </param>
/// <param name="Reason">What an allowed read returns, or why it is refused.</param>
internal sealed record ApiReadRule(
    PathTemplate Path,
    Role? MinRole,
    bool NeedsWholeCluster,
    IReadOnlyList<string> Parameters,
    AnswerMask Mask,
    IReadOnlyList<string> FilteredWithout,
    string Reason
)
{
    public static ApiReadRule Parse(string[] row)
    {
        var access = Split(row[1]);
        return new(
            new(row[0]),
            access[0] is "refused" ? null : Enum.Parse<Role>(access[0], ignoreCase: true),
            access.Contains("unscoped") || !row[0].Contains("{vmid}", StringComparison.Ordinal),
            Split(row[2]),
            new(Split(row[3])),
            Split(row[4]),
            row[5]
        );
    }

    /// <summary>Returns why a caller cannot read the path, or null.</summary>
    public string? FindRefusal(Role role, bool seesWholeCluster)
    {
        if (MinRole is null)
        {
            return Reason;
        }

        if (NeedsWholeCluster && !seesWholeCluster)
        {
            return "Your access is limited to some guests, and this path can show more than those.";
        }

        return role < MinRole ? $"It needs the {(MinRole is Role.Admin ? "admin" : "operator")} role." : null;
    }

    private static string[] Split(string cell) => cell is "-" ? [] : cell.Split(' ');
}
