using System.Diagnostics;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class IdleServerTests
{
    private static readonly string[] OptionalLibraries =
    [
        "AngleSharp",
        "Anthropic",
        "Cronos",
        "DnsClient",
        "Google.GenAI",
        "Jarvis.Simulator",
        "Lib.Net.Http.WebPush",
        "MailKit",
        "Microsoft.IdentityModel.Protocols.OpenIdConnect",
        "Microsoft.ML.OnnxRuntime",
        "MQTTnet",
        "OpenAI",
        "OpenTelemetry",
        "Renci.SshNet",
        "Telegram.Bot",
    ];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_new_server_loads_no_library_of_a_feature_that_is_not_configured()
    {
        using var data = new TestFolder();
        var port = TestPorts.Next();
        var assembly = typeof(Product).Assembly.Location;
        var start = new ProcessStartInfo("dotnet", [assembly, $"--Server:Port={port}", $"--Data:Folder={data.Path}"])
        {
            RedirectStandardOutput = true,
        };
        using var process = Process.Start(start)!;
        try
        {
            process.BeginOutputReadLine();
            using var http = new HttpClient { BaseAddress = new($"http://127.0.0.1:{port}") };
            await Polling.UntilAsync("the server", () => IsReadyAsync(http));

            var loaded = (await File.ReadAllLinesAsync($"/proc/{process.Id}/maps", Cancellation))
                .Where(line => line.EndsWith(".dll", StringComparison.Ordinal))
                .Select(Path.GetFileNameWithoutExtension)
                .ToHashSet();

            Assert.Contains("Jarvis.Safety", loaded);
            Assert.All(OptionalLibraries, name =>
                Assert.True(File.Exists(Path.Combine(Path.GetDirectoryName(assembly)!, name + ".dll")), name)
            );
            Assert.Empty(OptionalLibraries.Intersect(loaded));
        }
        finally
        {
            process.Kill();
            await process.WaitForExitAsync(CancellationToken.None);
        }
    }

    private static async Task<bool> IsReadyAsync(HttpClient http)
    {
        try
        {
            using var response = await http.GetAsync("/api/health/ready", Cancellation);
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
