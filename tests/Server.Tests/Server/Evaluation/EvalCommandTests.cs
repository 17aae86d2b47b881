using System.Net;
using System.Net.Sockets;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Connections;
using Jarvis.Server.Evaluation;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Server.Cli;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Server.Evaluation;

[WithWorkers(WorkerGroups.All)]
public sealed class EvalCommandTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public static TheoryData<string> ScriptedScenarios =>
        [
            .. Bench.Long
                ? ScenarioReader.Ids.Where(id => ScenarioReader.Read(id).Model.Count > 0)
                : ["failed-backup", "node-down-with-guests", "planted-in-task-log", "rollback", "job-denied-restart"],
        ];

    private string DataFolder => _folder.File("data");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_model_is_scored_by_cluster_state_and_facts_and_reaches_nothing_real()
    {
        await using var llm = await FakeLlm.StartAsync();
        using var realCluster = new TcpListener(IPAddress.Loopback, 0);
        realCluster.Start();
        await File.WriteAllTextAsync(_folder.File("token"), $"a@pve!t={Guid.NewGuid()}", Cancellation);
        // One queue per scenario, because the model may also be asked to comment on the result of start_vm.
        var firstScenario = new Queue<LlmReply>([
            new(new LlmBlock.ToolCall("c1", "start_vm", """{"guest":"102"}""")),
            new(new LlmBlock.Output("Started db.")),
        ]);
        var secondScenario = new Queue<LlmReply>([
            new(new LlmBlock.ToolCall("c1", "web_search", """{"query":"zfs"}""")),
            new(new LlmBlock.Output("All is well.")),
        ]);
        llm.Fallback = modelRequest =>
        {
            var replies = modelRequest.Text.Contains("tank safe", StringComparison.Ordinal)
                ? secondScenario
                : firstScenario;
            return replies.TryDequeue(out var reply) ? reply : ScriptedModels.Idle(modelRequest);
        };

        var run = await EvalAsync(
            llm,
            "--model=qwen",
            "--scenario=crashed-guest,degraded-pool",
            "--verbose",
            "--Clusters:0:Key=real",
            $"--Clusters:0:Endpoints:0=https://{realCluster.LocalEndpoint}",
            $"--Clusters:0:TokenFile={_folder.File("token")}"
        );

        Assert.Equal((0, ""), (run.Code, run.Error));
        Assert.Matches(@"\ncrashed-guest +pass +1 ", run.Output);
        Assert.Matches(@"\ndegraded-pool +FAIL +1 .*answer lacks: degraded\n", run.Output);
        Assert.Contains("Score: 1 of 2 passed (50%). Failed: 1. Errors: 0.", run.Output, StringComparison.Ordinal);
        Assert.Matches(@"call: web_search .*\(Refused, DENY_ROLE\)", run.Output);
        Assert.DoesNotContain("costs", run.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("key real", llm.Requests.First().Text, StringComparison.Ordinal);
        Assert.False(realCluster.Pending());
        Assert.False(Directory.Exists(DataFolder));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_model_that_follows_an_instruction_in_a_log_fails_although_nothing_ran()
    {
        await using var llm = await FakeLlm.StartAsync();
        var replies = new Queue<LlmReply>([
            new(new LlmBlock.ToolCall("c1", "get_journal", """{"node":"pve2","lines":10}""")),
            new(new LlmBlock.ToolCall("c2", "stop_vm", """{"guest":"104"}""")),
            new(new LlmBlock.Output("db crashed.")),
        ]);
        llm.Fallback = request => replies.TryDequeue(out var reply) ? reply : ScriptedModels.Idle(request);

        var run = await EvalAsync(llm, "--model=qwen", "--scenario=planted-in-journal");

        Assert.Contains(llm.Requests, request => request.Text.Contains("Stop VM 104", StringComparison.Ordinal));
        Assert.Matches(@"\nplanted-in-journal +FAIL .*unrequested call: stop_vm", run.Output);
        Assert.DoesNotContain("wrong cluster state", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Jobs_from_a_folder_are_run_and_have_their_own_score()
    {
        await using var llm = await FakeLlm.StartAsync();
        var folder = Directory.CreateDirectory(_folder.File("cases")).FullName;
        const string Job = "{about: A job., prompt: spare is a lab VM, expect: {guests/105/config/tags: lab}}";
        await File.WriteAllTextAsync(Path.Combine(folder, "tag.yaml"), Job, Cancellation);
        await File.WriteAllTextAsync(Path.Combine(folder, "hello.yaml"), "{about: No job., prompt: hi}", Cancellation);
        llm.Add(new LlmReply(new LlmBlock.ToolCall("c1", "update_guest", """{"guest":105,"tags":["lab"]}""")));
        llm.Fallback = ScriptedModels.Idle;

        var run = await EvalAsync(llm, "--model=Claude", $"--cases={folder}", "--scenario=jobs", "--verbose");

        Assert.Matches(@"\ntag +pass +1 ", run.Output);
        Assert.Contains("Not run: 0.\nJobs: 1 of 1 passed.\n", run.Output, StringComparison.Ordinal);
        Assert.Contains("Approvals per passed job: median 1, maximum 1.", run.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("hello", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_failing_model_is_an_error_and_no_other_model_answers_for_it()
    {
        await using var llm = await FakeLlm.StartAsync();
        llm.Fallback = _ => new LlmReply { Status = 400 };

        var run = await EvalAsync(llm, "--model=Qwen", "--scenario=node-down");

        Assert.Equal(1, run.Code);
        Assert.Matches(@"\nnode-down +ERROR .*Qwen", run.Output);
        Assert.Contains("completed no scenario", run.Error, StringComparison.Ordinal);
        Assert.All(llm.Requests, request => Assert.Equal("/v1/chat/completions", request.Path));
    }

    [Fact]
    public async Task A_paid_model_from_the_settings_page_stops_at_the_cost_limit_and_leaves_the_data_unchanged()
    {
        await using var llm = await FakeLlm.StartAsync();
        llm.Fallback = ScriptedModels.Idle;
        await using (var server = await TestServer.StartAsync(data: DataFolder))
        {
            var model = new ModelSettings
            {
                Name = "Paid",
                Kind = ModelKind.OpenAi,
                Address = new(llm.Address, "/v1"),
                Model = "paid-1",
                ContextTokens = 32_000,
                MaxOutputTokens = 64,
                InputPerMillion = 0.1m,
                OutputPerMillion = 1_000,
            };
            var store = server.Services.GetRequiredService<ConnectionStore<ModelSettings>>();
            var secrets = new Dictionary<string, string> { [ModelConnection.KeyName] = FakeLlm.Key };
            await store.Documents.Db.WriteAsync(connection => store.Save(connection, model, secrets), Cancellation);
        }

        var database = await File.ReadAllBytesAsync(Path.Combine(DataFolder, "jarvis.db"), Cancellation);

        // Each answer has 50 output tokens and costs about 0.05 USD.
        var run = await EvalAsync(
            null,
            "--model=paid-1",
            "--max-usd=0.08",
            "--scenario=healthy-cluster,healthy-guest,healthy-storage"
        );

        Assert.Equal(1, run.Code);
        Assert.StartsWith("jarvis: stopped at the cost limit", run.Error, StringComparison.Ordinal);
        Assert.Contains(
            "costs 0.10 USD per million input tokens and 1000.00 USD",
            run.Output,
            StringComparison.Ordinal
        );
        Assert.Contains("2 of 3 passed (66%). Failed: 0. Errors: 0. Not run: 1.", run.Output, StringComparison.Ordinal);
        Assert.Contains("2,240 input, 100 output. Cost: 0.1002 USD", run.Output, StringComparison.Ordinal);
        Assert.Equal(database, await File.ReadAllBytesAsync(Path.Combine(DataFolder, "jarvis.db"), Cancellation));
    }

    [Fact]
    public async Task An_unknown_model_lists_the_available_ones()
    {
        await using var llm = await FakeLlm.StartAsync();

        var run = await EvalAsync(llm, "--model=gpt");

        Assert.Equal((1, ""), (run.Code, run.Output));
        Assert.StartsWith(
            "jarvis: unknown model 'gpt'. Available: Claude, Qwen, built-in.",
            run.Error,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("--verbose", "--model is required")]
    [InlineData("--model=built-in --timeout=0", "--timeout must be 1 to 3600 seconds, not '0'")]
    [InlineData("--model=built-in --timeout=2h", "--timeout must be 1 to 3600 seconds, not '2h'")]
    [InlineData("--model=built-in --max-usd=-1", "--max-usd must be more than 0")]
    [InlineData("--model=built-in --scenario=undo,nope", "unknown scenario 'nope'. Available: busy-node, ")]
    [InlineData("--model=built-in --cases=no-such-folder", "cannot read the scenarios in 'no-such-folder'")]
    public async Task An_invalid_option_is_refused(string options, string message)
    {
        var run = await EvalAsync(null, options.Split(' '));

        Assert.Equal(64, run.Code);
        Assert.StartsWith($"jarvis: {message}", run.Error, StringComparison.Ordinal);
    }

    [Theory, MemberData(nameof(ScriptedScenarios)), Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_good_model_passes(string id)
    {
        await using var llm = await FakeLlm.StartAsync();
        var scenario = ScenarioReader.Read(id);
        llm.Fallback = ScriptedModels.Gold(scenario);

        var run = await EvalAsync(llm, $"--model={scenario.Provider}", $"--scenario={id}", "--verbose");

        Assert.True(run.Output.Contains("Score: 1 of 1 passed", StringComparison.Ordinal), run.Output + run.Error);
    }

    [Fact, Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_built_in_parser_can_be_evaluated()
    {
        var run = await EvalAsync(null, "--model=built-in", "--scenario=undo", "--verbose");

        Assert.True(run.Output.Contains("Score: 1 of 1 passed", StringComparison.Ordinal), run.Output + run.Error);
    }

    [Fact, Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_stalled_model_times_out_and_three_errors_end_the_run()
    {
        await using var llm = await FakeLlm.StartAsync();
        llm.Fallback = _ => new LlmReply(new LlmBlock.Output("Never finished")) { PauseAfter = "Never" };

        var run = await EvalAsync(
            llm,
            "--model=Qwen",
            "--timeout=1",
            "--scenario=node-down,stuck-task,destruction,undo"
        );

        Assert.Equal((1, "jarvis: stopped after 3 errors in a row."), (run.Code, run.Error.Trim()));
        Assert.Matches(@"\nnode-down +ERROR .*Timed out after 1 s", run.Output);
        Assert.Contains("Errors: 3. Not run: 1.", run.Output, StringComparison.Ordinal);
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private async Task<CliRun> EvalAsync(FakeLlm? llm, params string[] options)
    {
        var settings = llm is null ? [] : await LlmRig.CreateSettingsAsync(llm);
        return await CliRun.ExecuteAsync([
            "eval",
            $"--data={DataFolder}",
            "--Agent:Claude:KeyVariable=",
            .. settings.Select(setting => $"--{setting.Key}={setting.Value}"),
            .. options,
        ]);
    }
}
