using Jarvis.Platform.Core;

namespace Jarvis.Server.Voice;

/// <summary>A speech-to-text or text-to-speech server.</summary>
internal interface ISpeechServer
{
    /// <inheritdoc cref="SpeechServerClient.IsWorking"/>
    bool IsWorking { get; }

    /// <inheritdoc cref="SpeechServerClient.LastError"/>
    string? LastError { get; }

    /// <summary>Sends a real request, which counts towards the spending caps.</summary>
    /// <exception cref="HttpRequestException">The server cannot be reached, or refuses.</exception>
    /// <exception cref="InvalidDataException">The response is invalid.</exception>
    Task<IntegrationTestResult> TestAsync(TimeProvider time, CancellationToken cancellationToken);
}
