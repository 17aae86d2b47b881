using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using Jarvis.Server.Tests.Compatibility.Data;
using Jarvis.Server.Tests.Integrations.Hosts;

namespace Jarvis.Server.Tests.Compatibility;

/// <summary>
/// Command lines and their exit codes.
/// In a command line, <c>{dir}</c> is a temporary folder and <c>{busy}</c> a loopback port that is in use.
/// </summary>
public sealed class CommandLineCompatibilityTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly TcpListener _busy = new(IPAddress.Loopback, 0);

    public CommandLineCompatibilityTests() => _busy.Start();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _busy.Dispose();
        _folder.Dispose();
    }

    // An invalid value shows that a flag is known and which setting it stands for, without starting a server.
    [Theory]
    [InlineData("--version", 0, "jarvis ")]
    [InlineData("--help", 0, "")]
    [InlineData("-h", 0, "")]
    [InlineData("help", 0, "")]
    [InlineData("backup --help", 0, "")]
    [InlineData("backup -h", 0, "")]
    [InlineData("unknown", 64, "")]
    [InlineData("serve --unknown", 64, "")]
    [InlineData("backup", 64, "")]
    [InlineData("eval", 64, "--model")]
    [InlineData("--port 70000", 78, "Server:Port")]
    [InlineData("serve --port=70000 --data {dir}/data --web {dir} --environment Production", 78, "Server:Port")]
    [InlineData("serve --Server:Port=70000", 78, "Server:Port")]
    [InlineData("serve --Server:Port 70000", 78, "Server:Port")]
    [InlineData("serve --listen invalid", 78, "--listen")]
    [InlineData("serve --listen 127.0.0.1 --Hubs:MaxConnections=0", 78, "Hubs:MaxConnections")]
    [InlineData("serve --listen 5443 --Hubs:MaxConnections=0", 78, "Hubs:MaxConnections")]
    [InlineData("serve --listen [::1]:5443 --Hubs:MaxConnections=0", 78, "Hubs:MaxConnections")]
    [InlineData("serve --behind-proxy 127.0.0.1/32,invalid", 78, "Server:KnownNetworks")]
    [InlineData("serve --listen 127.0.0.1:{busy} --data {dir}/data --Logging:Console:LogLevel:Default=None", 69, "")]
    [InlineData("doctor --data {dir} --port 0", 0, "")]
    [InlineData("doctor --data {dir} --port 70000", 1, "Server:Port")]
    [InlineData("backup {dir} --data {dir}/missing", 1, "")]
    [InlineData("restore {dir}/missing.tar.gz --data {dir}/data", 1, "")]
    [InlineData("audit verify --data {dir}/missing", 1, "")]
    [InlineData("ssh setup lab --data {dir}/missing", 1, "")]
    [InlineData("ssh trust lab --data {dir}/missing", 1, "")]
    [InlineData("rebuild --data {dir}/missing", 1, "")]
    [InlineData("watch --data {dir}/missing", 78, "")]
    [InlineData("watch pair https://127.0.0.1:9 code --fingerprint 00 --data {dir}/missing", 64, "--fingerprint")]
    [InlineData("keyword reset --data {dir}/missing", 1, "")]
    [InlineData("admin reset-password --data {dir}/missing", 1, "")]
    public async Task Jarvis_returns_the_documented_exit_code(string commandLine, int exitCode, string mentions)
    {
        var result = await JarvisCommand.RunAsync(Expand(commandLine));

        result.AssertExitCode(exitCode);
        Assert.Contains(mentions, result.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("backup {dir}")]
    [InlineData("backup {dir}/copy.tar.gz")]
    [InlineData("backup {dir} --keep 3")]
    [InlineData("restore {backup} --replace")]
    [InlineData("audit verify")]
    [InlineData("rebuild")]
    [InlineData("keyword reset")]
    [InlineData("admin reset-password --user olga --password-file {dir}/password")]
    public async Task Jarvis_verbs_succeed_on_a_released_data_folder(string commandLine)
    {
        ReleasedData.Baseline.ExtractDataFolder(_folder.File("data"));
        await File.WriteAllTextAsync(_folder.File("password"), "another throwaway password", Cancellation);

        var result = await JarvisCommand.RunAsync(Expand($"{commandLine} --data {{dir}}/data"));

        result.AssertExitCode(0);
    }

    [Fact]
    public async Task An_interrupted_verb_exits_with_130()
    {
        var args = Expand("restore {backup} --data {dir}/data");

        var result = await JarvisCommand.RunWithTokenAsync(args, new CancellationToken(canceled: true));

        result.AssertExitCode(130);
    }

    [Theory]
    [InlineData("Jarvis__Tls__KeyFile")]
    [InlineData("JARVIS_ADMIN_PASSWORD_FILE")]
    public async Task Jarvis_reads_the_environment_variable(string name)
    {
        // A backup lists the configured files that are outside the data folder.
        Directory.CreateDirectory(_folder.File("data"));
        await File.WriteAllTextAsync(_folder.File("data/note"), "content", Cancellation);
        var start = CreateStartInfo(Program("Jarvis.Server"), "backup {dir} --data {dir}/data");
        start.Environment[name] = _folder.File("outside");

        var result = await RunAsync(start);

        result.AssertExitCode(0);
        Assert.Contains(_folder.File("outside"), result.Output, StringComparison.Ordinal);
    }

    // One process for all three, because starting the server is expensive.
    [Fact]
    public async Task The_server_reads_the_variables_for_the_web_root_telemetry_and_the_Claude_key()
    {
        const string Key = "throwaway-claude-key-0123456789";
        await using var mock = await RecordingService.StartAsync(new(IPAddress.Loopback, 0));
        Directory.CreateDirectory(_folder.File("web"));
        await File.WriteAllTextAsync(_folder.File("web/index.html"), "custom web root", Cancellation);
        await File.WriteAllTextAsync(_folder.File("password"), TestServer.Password, Cancellation);
        var port = Sshd.FreePort();
        var start = CreateStartInfo(
            Program("Jarvis.Server"),
            $"serve --port {port} --data {{dir}}/data --Auth:AdminPasswordFile={{dir}}/password",
            $"--Agent:Claude:BaseUrl={mock.HttpAddress}",
            "--Logging:Console:LogLevel:Default=None"
        );
        foreach (var name in start.Environment.Keys.Where(IsInheritedSetting).ToList())
        {
            start.Environment.Remove(name);
        }

        start.Environment["ASPNETCORE_WEBROOT"] = _folder.File("web");
        start.Environment["ANTHROPIC_API_KEY"] = Key;
        start.Environment["OTEL_EXPORTER_OTLP_ENDPOINT"] = mock.HttpAddress;
        start.Environment["OTEL_EXPORTER_OTLP_PROTOCOL"] = "http/protobuf";
        start.Environment["OTEL_BSP_SCHEDULE_DELAY"] = "100";
        using var http = new HttpClient { BaseAddress = new($"http://127.0.0.1:{port}"), Timeout = TestTimeout.Hang };
        using var process = Process.Start(start)!;
        try
        {
            await Polling.UntilAsync("the server to start", async () => process.HasExited || await IsReadyAsync(http));
            if (process.HasExited)
            {
                Assert.Fail(await process.StandardError.ReadToEndAsync(Cancellation));
            }

            var client = new JsonClient(http);
            var page = await client.SendAsync(HttpMethod.Get, "/", null, ("Accept", "text/html"));
            Assert.Equal("custom web root", await JsonClient.ReadTextAsync(page));

            var admin = await client.SignInAsync("admin", TestServer.Password);
            var question = new { message = "Write a poem", provider = "Claude" };
            using var answer = await admin.SendAsync(HttpMethod.Post, "/api/chat", question);
            Assert.True(mock.HasReceived(Key), "The server did not send ANTHROPIC_API_KEY to the model provider.");

            await Polling.UntilAsync("traces at OTEL_EXPORTER_OTLP_ENDPOINT", () => mock.HasReceived("/v1/traces"));
        }
        finally
        {
            process.Kill();
            await process.WaitForExitAsync(CancellationToken.None);
        }

        // These could point the server at something other than the mock.
        static bool IsInheritedSetting(string name) =>
            name.StartsWith("OTEL_", StringComparison.OrdinalIgnoreCase)
            || name.StartsWith("JARVIS_", StringComparison.OrdinalIgnoreCase)
            || name.EndsWith("_PROXY", StringComparison.OrdinalIgnoreCase);
    }

    // The script runs in an empty folder, so a valid command line ends with 1: nothing is built there.
    [Theory]
    [InlineData("--help", 0)]
    [InlineData("-h", 0)]
    [InlineData("--unknown", 2)]
    [InlineData("--no-build --port 70000", 2)]
    [InlineData("--no-build --port 5081 --listen 127.0.0.1 --data {dir}/data --setup", 1)]
    [InlineData("--no-build --listen [::1]:5443 --behind-proxy 127.0.0.1/32 --behind-proxy ::1/128", 1)]
    [InlineData("--no-build --scenario homelab", 1)]
    [InlineData("--no-build --scenario three-nodes", 1)]
    [InlineData("--no-build --scenario fleet", 1)]
    [InlineData("--no-build --cluster https://127.0.0.1:{busy} --token-file {dir}/run.sh --fingerprint {sha256}", 1)]
    public async Task Run_script_returns_the_documented_exit_code(string commandLine, int exitCode)
    {
        File.Copy(RepositoryFile("run.sh"), _folder.File("run.sh"));

        var result = await RunAsync(CreateStartInfo("bash", $"{{dir}}/run.sh {commandLine}"));

        result.AssertExitCode(exitCode);
    }

    [Theory]
    [InlineData("--unknown", 2)]
    [InlineData("--scenario homelab --listen 127.0.0.1:{busy} --single-endpoint --data {dir}", 1)]
    public async Task Simulator_returns_the_documented_exit_code(string commandLine, int exitCode)
    {
        var result = await RunAsync(CreateStartInfo(Program("Jarvis.Simulator"), commandLine));

        result.AssertExitCode(exitCode);
    }

    [Fact]
    public async Task Simulator_takes_every_flag_and_reports_its_addresses()
    {
        QuickRun.SkipServerTest();
        const string Flags =
            "--scenario fleet --nodes 1 --guests 1 --listen 127.0.0.1:0 --admin-port 0 --user root@pam "
            + "--password throwaway --token root@pam!test=00000000-0000-4000-8000-000000000001 --seed=2 --speed 2 "
            + "--single-endpoint --data {dir} --clock-origin 2026-06-01T12:00:00Z --skip-scheduled-backups --terminal "
            + "--vnc-server 127.0.0.1:5901 --vnc-password 12345678";
        using var process = Process.Start(CreateStartInfo(Program("Jarvis.Simulator"), Flags))!;
        try
        {
            var line = await process.StandardOutput.ReadLineAsync(Cancellation);
            if (line is null)
            {
                Assert.Fail(await process.StandardError.ReadToEndAsync(Cancellation));
            }

            var ready = JsonNode.Parse(line)!;
            Assert.True((bool)ready["ready"]!);
            Assert.All(
                [ready["admin"], ready["caFile"], ready["endpoints"]![0], ready["fingerprints"]!["node001"]],
                value => Assert.NotEmpty((string)value!)
            );

            (await RunAsync(CreateStartInfo("bash", "-c", $"kill -TERM {process.Id}"))).AssertExitCode(0);
            await process.WaitForExitAsync(Cancellation);
            Assert.Equal(0, process.ExitCode);
        }
        finally
        {
            process.Kill();
        }
    }

    private static string Program(string name) => Path.Combine(AppContext.BaseDirectory, name);

    private static string RepositoryFile(string name, [CallerFilePath] string thisFile = "") =>
        Path.Combine(Path.GetDirectoryName(thisFile)!, "../../..", name);

    private static async Task<bool> IsReadyAsync(HttpClient http)
    {
        try
        {
            using var response = await new JsonClient(http).SendAsync(HttpMethod.Get, "/api/health/ready");
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private static async Task<CommandResult> RunAsync(ProcessStartInfo start)
    {
        using var process = Process.Start(start)!;
        try
        {
            var streams = await Task.WhenAll(
                process.StandardOutput.ReadToEndAsync(Cancellation),
                process.StandardError.ReadToEndAsync(Cancellation)
            );
            await process.WaitForExitAsync(Cancellation);
            return new(process.ExitCode, string.Concat(streams));
        }
        finally
        {
            process.Kill();
        }
    }

    private ProcessStartInfo CreateStartInfo(string program, string commandLine, params string[] literalArgs) =>
        new(program, [.. Expand(commandLine), .. literalArgs])
        {
            WorkingDirectory = _folder.Path,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };

    private string[] Expand(string commandLine) =>
        [
            .. from argument in commandLine.Split(' ')
            select argument
                .Replace("{dir}", _folder.Path, StringComparison.Ordinal)
                .Replace("{busy}", $"{((IPEndPoint)_busy.LocalEndpoint).Port}", StringComparison.Ordinal)
                .Replace("{backup}", ReleasedData.Baseline.BackupArchive, StringComparison.Ordinal)
                .Replace("{sha256}", new string('A', 64), StringComparison.Ordinal),
        ];
}
