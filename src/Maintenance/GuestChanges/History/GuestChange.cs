using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>A change inside a guest, or the undo of one. Its texts are untrusted. Viewers get neither its message nor its files.</summary>
public sealed record GuestChange
{
    public required Guid Id { get; init; }
    public required string AuditId { get; init; }
    public required string Cluster { get; init; }

    [Unit(UnitKind.Identifier)]
    public required int Vmid { get; init; }
    public required string Title { get; init; }
    public GuestChangeState State { get; init; }

    /// <summary>The stage that began last.</summary>
    public GuestChangeStage Stage { get; init; }

    /// <summary>The progress or the result.</summary>
    public required string Message { get; init; }
    public required DateTimeOffset StartedAt { get; init; }
    public DateTimeOffset? EndedAt { get; init; }
    public required string RequestedBy { get; init; }
    public string? ApprovedBy { get; init; }

    /// <summary>The paths of the files that it writes.</summary>
    public required IReadOnlyList<string> Files { get; init; }

    /// <summary>The snapshot that was taken first. Null if there was none, or if it has been deleted.</summary>
    public string? Snapshot { get; init; }

    /// <summary>The change that this one undoes.</summary>
    public Guid? Undoes { get; init; }
    public Guid? UndoneBy { get; init; }

    /// <summary>When a rollback to an earlier snapshot reverted the change.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? RolledBackAt { get; init; }

    /// <summary>Whether the guest may still have its files. The plan of the undo checks that.</summary>
    public bool CanUndo { get; init; }

    /// <summary>The names of the generated passwords that can still be viewed.</summary>
    public IReadOnlyList<string> Passwords
    {
        get => field ?? [];
        init;
    }

    internal GuestChange Finish(GuestChangeState state, string message, DateTimeOffset now) =>
        this with
        {
            State = state,
            Message = message,
            EndedAt = now,
            CanUndo =
                Files.Count > 0
                && Undoes is null
                && state is not (GuestChangeState.Unchanged or GuestChangeState.Restored),
        };

    /// <summary>The stored record keeps its result, because a rollback to a later snapshot brings the change back.</summary>
    internal GuestChange ShowRollback() =>
        RolledBackAt is null
            ? this
            : this with
            {
                State = GuestChangeState.RolledBack,
                Message = $"A rollback to a snapshot has reverted the change. Its result was: {Message}",
                CanUndo = false,
            };

    internal GuestChange ForViewer() => this with { Message = "", Files = [], Passwords = [], CanUndo = false };

    /// <summary>Names the detached process of a stage in the guest, which starts no name twice.</summary>
    internal string GetProcessId(GuestChangeStage stage) =>
        Id.ToString("N")[..12] + (stage is GuestChangeStage.Restore ? "r" : "");

    /// <summary>Lists the stages whose detached process has started.</summary>
    internal GuestChangeStage[] ListProcessStages() =>
        Stage switch
        {
            GuestChangeStage.Prepare => [],
            GuestChangeStage.Restore => [GuestChangeStage.Apply, GuestChangeStage.Restore],
            _ => [GuestChangeStage.Apply],
        };
}

[JsonConverter(typeof(CamelCaseEnumConverter<GuestChangeState>))]
public enum GuestChangeState
{
    Running,
    Verified,

    /// <summary>It was applied, but has no check, or a check could not run.</summary>
    NotVerified,

    /// <summary>It failed before it had changed anything.</summary>
    Unchanged,

    /// <summary>It failed, and the earlier files were restored. A script's effects remain.</summary>
    Restored,

    /// <summary>It failed, and was left as it is.</summary>
    Failed,

    /// <summary>A restart, a cancellation, the kill switch or a lost connection ended the run.</summary>
    Interrupted,

    /// <summary>The guest was rolled back to a snapshot from before the change.</summary>
    RolledBack,
}

[JsonConverter(typeof(CamelCaseEnumConverter<GuestChangeStage>))]
public enum GuestChangeStage
{
    Prepare,
    Apply,
    Check,
    Restore,
}

public sealed record GuestChangeList(IReadOnlyList<GuestChange> Items);

/// <summary>A change with the escaped diffs and scripts of its plan, and the redacted end of its output.</summary>
public sealed record GuestChangeDetails(GuestChange Change, IReadOnlyList<PlanBlock> Blocks, string Output);

public sealed record GeneratedPassword(string Name, string Value);

public sealed record GeneratedPasswordList(IReadOnlyList<GeneratedPassword> Items);

/// <summary>What the undo of a change needs. It is stored encrypted.</summary>
internal sealed record GuestChangeUndo(
    IReadOnlyList<FileBackup> Files,
    string? Reload,
    TimeSpan Timeout,
    bool HadScript
);

[JsonSourceGenerationOptions(
    System.Text.Json.JsonSerializerDefaults.Web,
    Converters = [typeof(CamelCaseEnumConverter<PlanBlockKind>)]
)]
[JsonSerializable(typeof(GuestChangeList))]
[JsonSerializable(typeof(GuestChangeDetails))]
[JsonSerializable(typeof(GeneratedPasswordList))]
[JsonSerializable(typeof(GuestChangeUndo))]
internal sealed partial class GuestChangesJson : JsonSerializerContext;
