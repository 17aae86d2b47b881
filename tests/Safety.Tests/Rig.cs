using System.Collections.Concurrent;
using System.Text;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Safety.Tests;

/// <summary>A fake clock whose wall time can be shifted independently of its monotonic time.</summary>
internal sealed class SkewableClock() : FakeTimeProvider(new DateTimeOffset(2026, 11, 22, 12, 0, 0, TimeSpan.Zero))
{
    private readonly ConcurrentDictionary<TimeSpan, bool> _createdTimers = new();

    public TimeSpan Skew { get; set; }

    /// <summary>Whether a timer with this delay was created since the last call.</summary>
    public bool TryTakeTimer(TimeSpan dueTime) => _createdTimers.TryRemove(dueTime, out _);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = base.CreateTimer(callback, state, dueTime, period);
        _createdTimers[dueTime] = true;
        return timer;
    }

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Skew;

    public override long GetTimestamp() => base.GetUtcNow().UtcTicks;
}

/// <summary>A safety kernel with a small fake cluster, its own data folder and a fake clock.</summary>
internal sealed class Rig : IDisposable
{
    public static readonly Caller.Operator Anna = new()
    {
        User = "anna",
        Session = "s1",
        Role = Role.Admin,
    };
    public static readonly Caller.Operator Otto = new()
    {
        User = "otto",
        Session = "s2",
        Role = Role.Operator,
    };
    public static readonly Caller.Operator Vera = new()
    {
        User = "vera",
        Session = "s3",
        Role = Role.Viewer,
    };
    public static readonly Caller.Model Model = new() { User = "otto", Role = Role.Operator };
    public static readonly Caller.McpClient Mcp = new()
    {
        Key = "k1",
        Owner = "otto",
        Role = Role.Operator,
        Limit = Tier.Yellow,
    };
    public static readonly Caller.ApiKey Key = new()
    {
        Key = "k2",
        Owner = "otto",
        Role = Role.Operator,
        Limit = Tier.Yellow,
    };
    public static readonly Caller.Runbook Runbook = new()
    {
        Name = "restart",
        Tool = "start_vm",
        Incident = "i1",
        Autonomy = 3,
        Role = Role.Operator,
    };
    public static readonly Caller.Messenger Phone = new()
    {
        User = "otto",
        Service = "telegram",
        Role = Role.Operator,
        MayApproveRed = true,
    };
    public const string Keyword = "correct horse";

    private readonly object? _tools;
    private readonly object[] _extraTools;

    public Rig(SafetyOptions? options = null, object? tools = null, object[]? extraTools = null)
    {
        _tools = tools;
        _extraTools = extraTools ?? [];
        Options = (options ?? new SafetyOptions()) with { KeywordRounds = 10 };
        Kernel = Open();
    }

    public FakeCluster Cluster { get; } = new();

    public SafetyOptions Options { get; set; }

    public SkewableClock Time { get; } = new();

    /// <summary>On a RAM disk if possible, because these tests check the data and not the disk.</summary>
    public string Folder { get; } =
        Directory
            .CreateDirectory(
                Path.Combine(
                    Directory.Exists("/dev/shm") ? "/dev/shm" : Path.GetTempPath(),
                    $"jarvis-safety-{Guid.NewGuid():N}"
                )
            )
            .FullName;

    public SafetyKernel Kernel { get; private set; }

    public Turn Turn { get; } = new("test", "c1");

    public static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public SafetyKernel Open() =>
        new(
            ToolCatalogue.Of([_tools ?? new RigTools(Cluster), new DeletionTools(Cluster), .. _extraTools]),
            Cluster.Host,
            Options,
            Folder,
            Time
        );

    public void Reopen()
    {
        Kernel.Dispose();
        Kernel = Open();
    }

    public Task<ToolOutcome> Invoke(string tool, string json, Caller caller, Turn? turn = null) =>
        Kernel.Invoker.InvokeAsync(tool, Encoding.UTF8.GetBytes(json), caller, turn ?? Turn, Cancellation);

    public async Task<Approval> RequestApproval(string tool, string json, Caller caller, Turn? turn = null) =>
        Assert.IsType<ToolOutcome.Waiting>(await Invoke(tool, json, caller, turn)).Approval;

    public Task<ToolOutcome> Approve(
        Approval approval,
        Caller? by = null,
        string? keyword = null,
        string? seen = null,
        bool run = true
    ) => Kernel.Approvals.DecideAsync(approval.Id, new Decision.Approve(seen, keyword, run), by ?? Otto, Cancellation);

    public Task<ToolOutcome> Deny(Approval approval, string? reason = null) =>
        Kernel.Approvals.DecideAsync(approval.Id, new Decision.Deny(reason), Otto, Cancellation);

    public Task<ToolOutcome> Redeem(Approval approval, string json, Caller? caller = null, Turn? turn = null) =>
        Kernel.Invoker.RedeemAsync(
            approval.Id,
            approval.Tool,
            Encoding.UTF8.GetBytes(json),
            caller ?? Model,
            turn ?? Turn,
            Cancellation
        );

    public async Task SetKeyword() => Assert.True((await Kernel.Keyword.SetAsync(Keyword, Anna, Cancellation)).Allows);

    public static string Code(ToolOutcome outcome) => outcome.Verdict.Name;

    public async Task AssertRefused(string code, string tool, string json, Caller caller, Turn? turn = null)
    {
        var before = Cluster.Effects.Count;
        var outcome = await Invoke(tool, json, caller, turn);
        Assert.IsType<ToolOutcome.Refused>(outcome);
        Assert.Equal(code, outcome.Verdict.Name);
        Assert.Equal(before, Cluster.Effects.Count);
        var row = Assert.Single(Kernel.Audit.Of(outcome.AuditId));
        Assert.Equal((AuditPart.Whole, code), (row.Part, row.Verdict));
        Assert.InRange(row.Tier, Kernel.Invoker.Catalogue.Find(tool)?.Tier ?? Tier.Black, Tier.Black);
        Assert.False(Kernel.Invoker.Cancel(outcome.AuditId, Otto));
        Assert.Null(Kernel.Invoker.Find(outcome.AuditId));
    }

    /// <summary>Modifies the database directly, as an attacker with file access would.</summary>
    public void Tamper(string sql)
    {
        Kernel.Audit.Read(limit: 1);
        using var connection = new SqliteConnection(
            new SqliteConnectionStringBuilder
            {
                DataSource = Path.Combine(Folder, "safety.db"),
                Pooling = false,
            }.ToString()
        );
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }

    /// <summary>Queries the database directly, bypassing the kernel.</summary>
    public object? QueryDatabase(string sql)
    {
        using var connection = new SqliteConnection(
            new SqliteConnectionStringBuilder
            {
                DataSource = Path.Combine(Folder, "safety.db"),
                Pooling = false,
            }.ToString()
        );
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        return command.ExecuteScalar();
    }

    public void Dispose()
    {
        Kernel.Dispose();
        Directory.Delete(Folder, recursive: true);
    }
}
