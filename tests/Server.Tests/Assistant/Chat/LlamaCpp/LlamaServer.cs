using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.RegularExpressions;
using Jarvis.Server.Tests.RealPrograms;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>A real llama-server on a free loopback port, serving <see cref="UntrainedQwenModel"/>.</summary>
internal sealed partial class LlamaServer : IAsyncDisposable
{
    /// <summary>The prompt with all tools needs seconds of CPU time, which become minutes beside the other suites.</summary>
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromMinutes(10);

    private readonly TestFolder _folder = new();
    private readonly Process _process = new();
    private readonly ConcurrentQueue<string> _log = new();
    private bool _started;

    private LlamaServer() { }

    public HttpClient Http { get; } =
        new(MemoryNetwork.CreateHandler(new() { UseProxy = false })) { Timeout = RequestTimeout };

    public string Log => string.Join('\n', _log);

    /// <summary>Skips the calling test if llama.cpp or the tokenizer is not installed.</summary>
    public static async Task<LlamaServer> StartAsync(bool isForEmbeddings = false)
    {
        var program = ExternalProgram.FindOrSkip("llama.cpp", "llama-server");
        var server = new LlamaServer();
        try
        {
            server.Launch(program, isForEmbeddings);
            server.Http.BaseAddress = new((await server.WaitForLogAsync(Listening)).Groups["url"].Value);
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    public async Task<Match> WaitForLogAsync(Regex pattern)
    {
        var started = Stopwatch.GetTimestamp();
        while (!pattern.IsMatch(Log))
        {
            Assert.False(
                _process.HasExited || Stopwatch.GetElapsedTime(started) > TestTimeout.Hang,
                $"llama-server never logged '{pattern}':\n{Log}"
            );
            await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, TestContext.Current.CancellationToken);
        }

        return pattern.Match(Log);
    }

    public async ValueTask DisposeAsync()
    {
        if (_started)
        {
            _process.Kill();
            await _process.WaitForExitAsync();
        }

        _process.Dispose();
        Http.Dispose();
        _folder.Dispose();
    }

    private void Launch(string program, bool isForEmbeddings)
    {
        // With temperature 0 the model repeats one ASCII token. Random tokens could be invalid UTF-8.
        const string Options =
            "--host 127.0.0.1 --port 0 --offline --jinja --ctx-size 40960 --parallel 1 --threads 1 --temp 0";
        var model = _folder.File("qwen3.gguf");
        UntrainedQwenModel.Save(model, isForEmbeddings);
        string[] mode = isForEmbeddings ? ["--embeddings"] : [];
        _process.StartInfo = new(program, ["--model", model, .. mode, .. Options.Split(' ')])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        _process.OutputDataReceived += (_, line) => _log.Enqueue(line.Data ?? "");
        _process.ErrorDataReceived += (_, line) => _log.Enqueue(line.Data ?? "");
        _started = _process.Start();
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    [GeneratedRegex(@"listening on (?<url>http://127\.0\.0\.1:\d+)")]
    private static partial Regex Listening { get; }
}
