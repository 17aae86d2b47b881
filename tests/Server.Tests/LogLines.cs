using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Jarvis.Server.Tests;

/// <summary>Collects log output, including exceptions. The report of a failed test shows those of errors.</summary>
internal sealed class LogLines : ILoggerProvider
{
    private readonly ConcurrentQueue<string> _lines = new();
    private readonly ITestOutputHelper? _output = TestContext.Current.TestOutputHelper;

    public IReadOnlyList<string> All => [.. _lines];

    public ILogger CreateLogger(string categoryName) => new Writer(categoryName, this);

    public void Dispose() { }

    private void Add(string line, bool isUnexpected)
    {
        _lines.Enqueue(line);
        if (!isUnexpected)
        {
            return;
        }

        try
        {
            _output?.WriteLine(line);
        }
        catch (InvalidOperationException)
        {
            // A shared server outlives the test that started it.
        }
    }

    private sealed class Writer(string category, LogLines log) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        ) =>
            log.Add(
                $"{logLevel} {category}: {formatter(state, exception)} {exception}",
                logLevel >= LogLevel.Error && exception is not null
            );
    }
}
