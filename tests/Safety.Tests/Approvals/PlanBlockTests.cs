using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using CsCheck;
using Jarvis.Safety.Tests.Jobs;

namespace Jarvis.Safety.Tests.Approvals;

/// <summary>A plan shows its diffs and scripts whole, and the approval covers only those.</summary>
public sealed class PlanBlockTests : IDisposable
{
    private const string Tool = "run_script";

    private readonly ScriptTools _tools = new();
    private readonly Rig _rig;

    public PlanBlockTests()
    {
        var jobs = new JobTools();
        _rig = new(extraTools: [_tools, jobs]);
        jobs.Cluster = _rig.Cluster;
    }

    public void Dispose() => _rig.Dispose();

    [Fact]
    public void An_escaped_line_is_one_visible_line_that_decodes_to_its_text() =>
        Gen.OneOf(
                "a",
                " ",
                "\t",
                "\\",
                "u{",
                "\\u{A}",
                "5C}",
                "\n",
                "\r",
                "\u001b[2K",
                "\u202e",
                "\u2028",
                "\u200b",
                "\U000E0041",
                "ü"
            )
            .Array[0, 12]
            .Select(parts => string.Concat(parts))
            .Sample(
                text =>
                {
                    var shown = PlainText.Escaped(text);
                    Assert.Equal(shown, PlainText.Stripped(shown).Replace("\n", "", StringComparison.Ordinal));
                    var decoded = Regex.Replace(shown, @"\\u\{([0-9A-F]+)\}", match =>
                        char.ConvertFromUtf32(
                            int.Parse(match.Groups[1].Value, NumberStyles.HexNumber, CultureInfo.InvariantCulture)
                        )
                    );
                    Assert.Equal(text, decoded);
                },
                iter: 5_000
            );

    [Fact]
    public async Task C26_a_block_is_escaped_but_neither_cut_nor_redacted()
    {
        await _rig.SetKeyword();
        string[] lines = [new('x', 20_000), "PASSWORD=$(reboot)", "token={{generate:API}}", "a\u202e\rb"];

        var approval = await _rig.RequestApproval(Tool, Arguments(string.Join('\n', lines)), Rig.Model);

        Assert.Equal(
            [.. lines[..3], @"a\u{202E}\u{D}b"],
            _rig.Kernel.Approvals.Find(approval.Id)!.Plan.Blocks![0].Lines
        );
        Assert.IsType<ToolOutcome.Completed>(await _rig.Approve(approval, keyword: Rig.Keyword));
        Assert.Equal([$"otto: {string.Join('\n', lines)}"], _tools.Runs);
    }

    [Theory]
    [InlineData("true\n", 601, "too long")]
    [InlineData("xxxxx", 4_801, "too long")]
    [InlineData("DB_PASSWORD=hunter2", 1, "secret")]
    [InlineData("DB_PASSWORD=${DB:-hunter2}", 1, "secret")]
    [InlineData("DB_PASSWORD=/etcHunter2", 1, "secret")]
    [InlineData("DB_PASSWORD={{generate:a}}hunter2", 1, "secret")]
    public async Task C26_a_block_that_is_too_long_or_adds_a_secret_is_refused_also_in_a_job(
        string text,
        int count,
        string reason
    )
    {
        await _rig.SetKeyword();
        var arguments = Arguments(string.Concat(Enumerable.Repeat(text, count)));

        var alone = await _rig.Invoke(Tool, arguments, Rig.Model);
        var deferred = await _rig.Invoke(JobRig.Tool, JobRig.Arguments("tune 101", $"{Tool} {arguments}"), Rig.Model);

        Assert.All([alone, deferred], outcome =>
            Assert.Contains(reason, Assert.IsType<ToolOutcome.Refused>(outcome).Verdict.Why, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("POSTGRES_PASSWORD: ${DB_PASSWORD:?set it in .env}")]
    [InlineData("app ALL=(ALL) NOPASSWD: ALL")]
    [InlineData("- /etc/passwd:/etc/passwd:ro")]
    [InlineData("docker run -v $PWD:/data alpine")]
    [InlineData("TLS_KEY=/etc/ssl/private/site.key")]
    public async Task A_variable_or_a_path_is_no_secret_also_in_a_job(string line)
    {
        await _rig.SetKeyword();

        var approval = await _rig.RequestApproval(
            JobRig.Tool,
            JobRig.Arguments($"{Tool} {Arguments(line)}"),
            Rig.Model
        );

        Assert.Equal([line], approval.Plan.Steps![0].Blocks![0].Lines);
    }

    [Fact]
    public async Task H01_no_orange_call_is_planned_for_a_viewer()
    {
        (string Tool, string Arguments)[] calls =
        [
            (Tool, Arguments("true")),
            (JobRig.Tool, JobRig.Arguments($"{Tool} {Arguments("true")}")),
        ];

        foreach (var (tool, arguments) in calls)
        {
            var preview = await _rig.Kernel.Invoker.PreviewAsync(
                tool,
                Encoding.UTF8.GetBytes(arguments),
                Rig.Vera,
                new("rest", "c"),
                TestContext.Current.CancellationToken
            );
            Assert.Equal((VerdictCode.DenyRole, null), (preview.Verdict.Code, preview.Plan));
            Assert.IsType<ToolOutcome.Refused>(await _rig.Invoke(tool, arguments, Rig.Vera));
        }

        Assert.Equal(0, _tools.Plans);
    }

    [Fact]
    public async Task An_approval_ends_when_a_block_changes()
    {
        await _rig.SetKeyword();
        var approval = await _rig.RequestApproval(Tool, Arguments("true"), Rig.Model);
        _tools.Context = " other";

        await _rig.Approve(approval, keyword: Rig.Keyword);

        Assert.Empty(_tools.Runs);
    }

    [Fact]
    public async Task A_step_on_a_changed_guest_shows_its_outline_instead_of_a_diff()
    {
        await _rig.SetKeyword();
        var approval = await _rig.RequestApproval(
            JobRig.Tool,
            JobRig.Arguments("tune 101", $"{Tool} {Arguments("true")}"),
            Rig.Model
        );

        var step = approval.Plan.Steps![1];
        Assert.Equal((true, "Script"), (step.IsDeferred, Assert.Single(step.Blocks!).Title));
        Assert.IsType<ToolOutcome.Completed>(await _rig.Approve(approval, keyword: Rig.Keyword));
        Assert.Equal(["otto: true"], _tools.Runs);
    }

    [Theory]
    [InlineData("'dbpassword' => 'hunter2 x',", "'dbpassword' => '[redacted]',")]
    [InlineData("define('DB_PASSWORD', 'hunter2');", "define('DB_PASSWORD', '[redacted]');")]
    [InlineData("<ApiKey>hunter2</ApiKey>", "<ApiKey>[redacted]</ApiKey>")]
    [InlineData("PASSWD       = hunter2", "PASSWD       = [redacted]")]
    [InlineData("requirepass hunter2\r\n", "requirepass [redacted]\r\n")]
    [InlineData("login jvp_ABCDEFGHJKLMNPQRSTUVWXYZabcd", "login [redacted]")]
    [InlineData("'passwordsalt' => 'hunter2',", "'passwordsalt' => '[redacted]',")]
    [InlineData("PresharedKey = hunter2=", "PresharedKey = [redacted]")]
    [InlineData("client-key-data: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1I+/=", "client-key-data: [redacted]")]
    [InlineData("LS0tLS1CRUdJTiBSU0EgUFJJVkFURSBLRVktLS0tLQ==", "[redacted]")]
    [InlineData("  widget:\n    key: 4f1c9a7e2b6d48e3a05c7d91be32f6a8", "  widget:\n    key: [redacted]")]
    [InlineData("key: /etc/ssl/private/home-2027.pem", "key: /etc/ssl/private/home-2027.pem")]
    [InlineData("password required", "password required")]
    public void I04_secrets_in_configuration_files_are_redacted(string text, string expected) =>
        Assert.Equal(expected, SecretRedactor.Default.Redact(text));

    [Theory]
    [InlineData("/etc/nginx//a.conf", true)]
    [InlineData("/opt/app/.env", true)]
    [InlineData("/proc/sysrq-trigger", false)]
    [InlineData("/dev/sda", false)]
    [InlineData("/srv/closed/a", false)]
    [InlineData("/etc/../dev/sda", false)]
    public void E03_a_change_writes_anywhere_on_a_guests_disk_except_in_closed_folders(string path, bool isAllowed) =>
        Assert.Equal(
            isAllowed,
            Record.Exception(() => new PathPolicy([], ["/srv/closed"]).ToWriteInGuest(path)) is null
        );

    [Theory]
    [InlineData("/usr/local/etc/php/php.ini", true)]
    [InlineData("/var/www/html/index.php", true)]
    [InlineData("/etc/jarvis/jarvis.json", false)]
    [InlineData("/root/backup-passphrase", false)]
    [InlineData("/var/lib/docker/containers/1f/config.v2.json", false)]
    [InlineData("/var/lib/containers/storage/overlay-containers/1f/userdata/config.json", false)]
    public void E03_the_folders_of_apps_are_read_only_in_guests(string path, bool isAllowedInGuest)
    {
        Assert.Equal(isAllowedInGuest, Record.Exception(() => PathPolicy.Usual.ToReadInGuest(path)) is null);
        Assert.Throws<PathRefusedException>(() => PathPolicy.Usual.ToRead(path));
    }

    private static string Arguments(string script) => JsonSerializer.Serialize(new { guest = 101, script });

    private sealed class ScriptTools
    {
        public List<string> Runs { get; } = [];

        public int Plans { get; private set; }

        public string Context { get; set; } = " line";

        [Tool(Tier.Orange, Outside = false, Outline = nameof(OutlineScript))]
        [Description("Runs a script.")]
        public Planned<string> RunScript(
            [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
            [MaxLength(30_000)] string script
        )
        {
            Plans++;
            var plan = new Plan
            {
                Summary = "Run a script.",
                Blocks = [.. OutlineScript(script).Blocks, new("Edit", PlanBlockKind.Diff, [Context])],
            };
            return new(plan, (run, _) =>
            {
                Runs.Add($"{run.ApprovedBy}: {script}");
                return Task.FromResult($"ran in {guest}");
            });
        }

        private static StepOutline OutlineScript(string script) =>
            new() { Changes = [], Blocks = [new("Script", PlanBlockKind.Script, script.Split('\n'))] };
    }
}
