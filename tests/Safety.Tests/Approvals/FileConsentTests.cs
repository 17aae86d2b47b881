using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text;

namespace Jarvis.Safety.Tests.Approvals;

/// <summary>File content reaches a hosted model or an API key only after a user has agreed.</summary>
public sealed class FileConsentTests : IDisposable
{
    private const string Content = "listen 80";
    private const string File = """{"guest":101,"path":"/etc/app.conf"}""";
    private const string OtherFile = """{"guest":101,"path":"/etc/other.conf"}""";

    private static readonly FileRecipient Hosted = FileRecipient.ForModel("Claude", new("https://one.example/"));
    private readonly Rig _rig = new(extraTools: [new FileTools()]);

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task A_user_and_a_local_model_need_no_consent()
    {
        Assert.IsType<ToolOutcome.Completed>(await _rig.Invoke("read_text", File, Rig.Vera));
        Assert.IsType<ToolOutcome.Completed>(await _rig.Invoke("read_text", File, Rig.Model));
    }

    [Fact]
    public async Task A_consent_covers_one_model_in_one_conversation()
    {
        var request = await _rig.RequestApproval("read_text", File, Rig.Model, CreateTurn());
        Assert.Equal("Let Claude read the content of files, starting with /etc/app.conf.", request.Plan.Summary);
        Assert.False(request.KeywordRequired);

        var approved = await _rig.Approve(request);

        Assert.Equal(
            Content,
            Assert.IsType<ToolOutcome.Completed>(_rig.Kernel.Invoker.Find(approved.AuditId)).Output.Text
        );
        _rig.Reopen();
        Assert.IsType<ToolOutcome.Completed>(await ReadAsync(CreateTurn()));
        Assert.IsType<ToolOutcome.Waiting>(await ReadAsync(CreateTurn("c2")));
        var moved = FileRecipient.ForModel("Claude", new("https://two.example/"));
        Assert.IsType<ToolOutcome.Waiting>(await ReadAsync(new("test", "c1") { FileRecipient = moved }));
    }

    [Fact]
    public async Task A_key_reads_for_one_hour_and_a_later_key_of_its_name_does_not()
    {
        await _rig.Approve(await _rig.RequestApproval("read_text", File, Rig.Key));

        Assert.IsType<ToolOutcome.Completed>(await _rig.Invoke("read_text", OtherFile, Rig.Key));
        Assert.IsType<ToolOutcome.Waiting>(
            await _rig.Invoke("read_text", File, Rig.Key with { KeyId = Guid.NewGuid() })
        );
        Assert.IsType<ToolOutcome.Waiting>(await _rig.Invoke("read_text", File, Rig.Mcp));
        _rig.Time.Advance(TimeSpan.FromHours(1));
        Assert.IsType<ToolOutcome.Waiting>(await _rig.Invoke("read_text", File, Rig.Key));
    }

    [Fact]
    public async Task Only_an_administrator_allows_a_model_always_and_can_revoke_that()
    {
        var request = await _rig.RequestApproval("read_text", File, Rig.Model, CreateTurn());
        foreach (
            var caller in (Caller[])
                [Rig.Model, Rig.Key, Rig.Mcp, Rig.Otto, Rig.Phone with { User = "anna", Role = Role.Admin }]
        )
        {
            Assert.Equal("DENY_ROLE", Rig.Code(await AllowAlwaysAsync(request, caller)));
        }

        Assert.IsType<ToolOutcome.Completed>(await AllowAlwaysAsync(request, Rig.Anna));
        Assert.IsType<ToolOutcome.Completed>(await ReadAsync(CreateTurn("c2")));

        _rig.Kernel.FileConsents.SetAlways(Hosted, isAllowed: false, Rig.Anna);
        Assert.IsType<ToolOutcome.Waiting>(await ReadAsync(CreateTurn()));
    }

    [Fact]
    public async Task A_chat_service_agrees_for_the_conversation()
    {
        var request = await _rig.RequestApproval("read_text", File, Rig.Model, CreateTurn());

        Assert.IsType<ToolOutcome.Completed>(await _rig.Approve(request, Rig.Phone, seen: request.Seen));
        Assert.IsType<ToolOutcome.Completed>(await ReadAsync(CreateTurn()));
    }

    [Fact]
    public async Task An_operator_agrees_for_a_viewer_also_while_the_kill_switch_is_on()
    {
        var viewer = new Caller.Model { User = "vera", Role = Role.Viewer };
        _rig.Tamper("UPDATE kill SET active = 1");

        var request = await _rig.RequestApproval("read_text", File, viewer, CreateTurn());

        Assert.IsType<ToolOutcome.Completed>(await _rig.Approve(request));
    }

    [Theory]
    [InlineData("run_read_command", """{"guest":101,"command":"cat /etc/hosts"}""", true)]
    [InlineData("run_read_command", """{"guest":101,"command":"'tail' -n 5 /etc/hosts"}""", true)]
    [InlineData("run_read_command", """{"guest":101,"command":"head /etc/hosts"}""", true)]
    [InlineData("run_read_command", """{"guest":101,"command":"grep x /var/log/syslog"}""", true)]
    [InlineData("run_read_command", """{"guest":101,"command":"ls -l /etc"}""", false)]
    [InlineData("run_read_command", """{"guest":101,"command":"df -h"}""", false)]
    [InlineData("search_text", """{"text":"listen"}""", true)]
    [InlineData("search_text", "{}", false)]
    public async Task Only_a_call_that_prints_files_asks(string tool, string arguments, bool asks) =>
        Assert.Equal(asks, await _rig.Invoke(tool, arguments, Rig.Key) is ToolOutcome.Waiting);

    [Fact]
    public async Task A_second_read_waits_for_the_first_request_and_a_denial_covers_all_files()
    {
        var request = await _rig.RequestApproval("read_text", File, Rig.Key);
        Assert.Equal(CauseCode.FileConsent, (await _rig.Invoke("read_text", OtherFile, Rig.Key)).Cause);
        Assert.Single(_rig.Kernel.Approvals.List());

        await _rig.Deny(request);

        await _rig.AssertRefused("DENY_REPLAY", "read_text", OtherFile, Rig.Key);
    }

    [Fact]
    public async Task After_a_denial_a_model_asks_again_only_for_a_new_message()
    {
        var turn = CreateTurn();
        await _rig.Deny(await _rig.RequestApproval("read_text", File, Rig.Model, turn));

        Assert.Equal("DENY_REPLAY", Rig.Code(await ReadAsync(turn)));
        Assert.IsType<ToolOutcome.Waiting>(await ReadAsync(CreateTurn()));
    }

    [Fact]
    public async Task Background_work_is_refused_instead_of_asking()
    {
        var turn = new Turn("investigation", "i1") { IsQuestion = true, FileRecipient = Hosted };

        await _rig.AssertRefused("DENY_ROLE", "read_text", File, Rig.Runbook, turn);
        Assert.Empty(_rig.Kernel.Approvals.List());
    }

    [Fact]
    public async Task A_change_that_can_print_files_states_the_consent_in_its_own_approval()
    {
        await _rig.SetKeyword();
        var request = await _rig.RequestApproval("edit_text", """{"guest":101}""", Rig.Model, CreateTurn());
        Assert.Contains(request.Plan.Warnings, text =>
            text.Contains("lets Claude read files", StringComparison.Ordinal)
        );

        Assert.IsType<ToolOutcome.Completed>(await _rig.Approve(request, keyword: Rig.Keyword));
        Assert.IsType<ToolOutcome.Completed>(await ReadAsync(CreateTurn()));
    }

    [Fact]
    public async Task A_key_gets_no_diff_without_consent()
    {
        var arguments = Encoding.UTF8.GetBytes("""{"guest":101}""");
        var plan = (
            await _rig.Kernel.Invoker.PreviewAsync("edit_text", arguments, Rig.Key, _rig.Turn, Rig.Cancellation)
        ).Plan!;

        Assert.Empty(_rig.Kernel.FileConsents.WithholdDiffs(plan, Rig.Key, _rig.Turn).Blocks![0].Lines);
        Assert.Single(_rig.Kernel.FileConsents.WithholdDiffs(plan, Rig.Otto, _rig.Turn).Blocks![0].Lines);
    }

    private static Turn CreateTurn(string conversation = "c1") =>
        new("test", conversation) { FileRecipient = Hosted, Said = "look at the configuration" };

    private Task<ToolOutcome> ReadAsync(Turn turn) => _rig.Invoke("read_text", OtherFile, Rig.Model, turn);

    private Task<ToolOutcome> AllowAlwaysAsync(Approval request, Caller by) =>
        _rig.Kernel.Approvals.DecideAsync(
            request.Id,
            new Decision.Approve(request.Seen) { AllowsFilesAlways = true },
            by,
            Rig.Cancellation
        );

    private sealed class FileTools
    {
        private readonly string _content = Content;

        [Tool(Tier.Green, Outside = false), ReturnsFileContent, Description("Reads a file.")]
        public string ReadText([Target(Kind.Guest, NoSelector = true)] GuestRef guest, RemotePath path) => _content;

        [Tool(Tier.Green, Outside = false), ReturnsFileContent(OnlyWith = "text"), Description("Searches files.")]
        public string SearchText([MaxLength(20)] string? text = null) => text is null ? "app.conf" : _content;

        [Tool(Tier.Yellow, Outside = false), ChangesNothing, Description("Runs a read-only command.")]
        public string RunReadCommand([Target(Kind.Guest, Effect = Effect.Reads)] GuestRef guest, ReadCommand command) =>
            _content;

        [Tool(Tier.Orange, Outside = false), ReturnsFileContent, Description("Edits a file.")]
        public Planned<string> EditText([Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest) =>
            new(
                new() { Summary = "Edit a file.", Blocks = [new("app.conf", PlanBlockKind.Diff, [$"-{Content}"])] },
                (_, _) => Task.FromResult(_content)
            );
    }
}
