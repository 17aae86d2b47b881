using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>The users who could have read everything that a model has read, and may therefore read what it wrote.</summary>
/// <param name="MinRole">The lowest role.</param>
/// <param name="AccountId">The only account, if the model has read personal data such as memories.</param>
internal sealed record ReportReaders(Role MinRole, Guid? AccountId = null)
{
    public static ReportReaders Everyone { get; } = new(Role.Viewer);

    /// <summary>The sentence that other users get instead of the report.</summary>
    public string DescribeRestriction() =>
        AccountId is null
            ? $"The model's report needs the {MinRole.ToString().ToLowerInvariant()} role, because of the data that it uses."
            : "Only the user who started the investigation can read the model's report, because it uses personal data.";

    /// <summary>Returns the readers that remain after a read by this caller.</summary>
    public ReportReaders Restrict(Caller caller) =>
        new(caller.Role > MinRole ? caller.Role : MinRole, AccountId ?? caller.AccountId);

    /// <param name="reader">Null for a reader who is not a signed-in user.</param>
    public bool Include(Caller? reader) =>
        (reader?.Role ?? Role.Viewer) >= MinRole && (AccountId is null || AccountId == reader?.AccountId);
}
