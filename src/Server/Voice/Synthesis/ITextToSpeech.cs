namespace Jarvis.Server.Voice;

/// <summary>A text-to-speech engine.</summary>
internal interface ITextToSpeech
{
    /// <summary>
    /// The display name. It is part of the cache key, so voices that sound different must have different names.
    /// </summary>
    string Name { get; }

    /// <summary>Streams the audio of a sentence as it is synthesized.</summary>
    /// <param name="text">The sentence.</param>
    /// <param name="speed">1 for normal speed. Not every engine supports other speeds.</param>
    /// <param name="cancellationToken">Cancels the synthesis.</param>
    /// <exception cref="VoiceUnavailableException">The engine is not installed.</exception>
    /// <exception cref="HttpRequestException">The server is unreachable or rejected the request.</exception>
    /// <exception cref="InvalidDataException">The engine did not return audio.</exception>
    IAsyncEnumerable<PcmAudio> SynthesizeAsync(string text, double speed, CancellationToken cancellationToken);

    /// <summary>Warms up the engine for an upcoming request at this speed.</summary>
    void Prepare(double speed) { }
}
