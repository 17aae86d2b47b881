using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Server.Agent;
using Jarvis.Server.Agent.Providers;

namespace Jarvis.Server.Voice;

/// <summary>The way to a server that understands speech, or speaks.</summary>
internal sealed class SpeechServer(Uri address, string keyFile, string model, Spend? spend) : IDisposable
{
    private const int LargestAnswer = 16 * 1024 * 1024;
    private readonly HttpClient _http = new(
        new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            ConnectTimeout = TimeSpan.FromSeconds(3),
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
        }
    )
    {
        BaseAddress = new(address.AbsoluteUri.TrimEnd('/') + "/"),
        Timeout = TimeSpan.FromSeconds(20),
        MaxResponseContentBufferSize = LargestAnswer,
    };

    /// <summary>Asks within the caps of what may be spent. The price is in millionths of a US dollar.</summary>
    /// <exception cref="HttpRequestException">It cannot be reached, refuses, or would cost too much.</exception>
    /// <exception cref="InvalidDataException">It is a website.</exception>
    public async Task<byte[]> PostAsync(
        string path,
        HttpContent content,
        string keyHeader,
        decimal micros,
        CancellationToken cancellationToken
    )
    {
        if (spend is null || micros == 0)
        {
            return await SendAsync(path, content, keyHeader, cancellationToken);
        }

        try
        {
            return await spend.BuyAsync(
                new(VoiceDesk.Channel, address.Authority, model),
                (long)Math.Ceiling(micros),
                () => SendAsync(path, content, keyHeader, cancellationToken),
                cancellationToken
            );
        }
        catch (ProviderException e)
        {
            throw new HttpRequestException(e.Message, e);
        }
    }

    public void Dispose() => _http.Dispose();

    private async Task<byte[]> SendAsync(
        string path,
        HttpContent content,
        string keyHeader,
        CancellationToken cancellationToken
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri(path, UriKind.Relative))
        {
            Content = content,
        };
        var source = new KeySource(keyFile, "", _ => null);
        if (source.Expected)
        {
            if (!source.TryRead(out var key, out var mistake))
            {
                throw new HttpRequestException($"{address.Authority} is not asked: {mistake}.");
            }

            request.Headers.TryAddWithoutValidation(keyHeader, keyHeader == "Authorization" ? $"Bearer {key}" : key);
        }

        using var answer = await _http.SendAsync(request, cancellationToken);
        if (!answer.IsSuccessStatusCode)
        {
            throw new HttpRequestException($"{address.Authority} answered with HTTP {(int)answer.StatusCode}.");
        }

        if (answer.Content.Headers.ContentType?.MediaType is "text/html")
        {
            throw new InvalidDataException($"{address.Authority} answered with a web page.");
        }

        return await answer.Content.ReadAsByteArrayAsync(cancellationToken);
    }
}

/// <summary>Whisper, or another that understands speech, behind HTTP.</summary>
internal sealed class Transcriber(VoiceOptions options, Spend? spend = null) : IDisposable
{
    private const int LongestText = 2_000;
    private readonly SpeechServer _server = new(
        options.TranscriptionUrl!,
        options.TranscriptionKeyFile,
        options.TranscriptionModel,
        spend
    );

    /// <summary>What people know it as.</summary>
    public string Name => $"{options.TranscriptionUrl!.Authority} {options.TranscriptionModel}";

    /// <exception cref="HttpRequestException">It cannot be reached, or refuses.</exception>
    /// <exception cref="InvalidDataException">It gave something else than a text.</exception>
    public async Task<Heard> HearAsync(Sound speech, CancellationToken cancellationToken)
    {
        var openAi = options.TranscriptionContract is TranscriptionContract.OpenAi;
        using var form = new MultipartFormDataContent();
        var file = new ByteArrayContent(speech.ToWav());
        file.Headers.ContentType = new("audio/wav");
        form.Add(file, openAi ? "file" : "audio", "speech.wav");
        form.Add(new StringContent("en"), "language");
        if (openAi)
        {
            form.Add(new StringContent(options.TranscriptionModel), "model");
        }

        if (openAi)
        {
            form.Add(new StringContent("json"), "response_format");
        }

        var answer = await _server.PostAsync(
            openAi ? "v1/audio/transcriptions" : "transcribe",
            form,
            "Authorization",
            (decimal)speech.Length.TotalMinutes * options.TranscriptionUsdPerMinute * 1_000_000,
            cancellationToken
        );
        try
        {
            using var json = JsonDocument.Parse(answer);
            if (
                json.RootElement.GetProperty(openAi ? "text" : "transcript").GetString()?.Trim() is
                { Length: <= LongestText } text
            )
            {
                return new(text, text.Length > 0 ? 1 : 0, "Whisper");
            }
        }
        catch (Exception e) when (e is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            throw new InvalidDataException(
                "The server of speech recognition answered with something else than a transcript.",
                e
            );
        }

        throw new InvalidDataException(
            $"The server of speech recognition answered with no text, or with more than {LongestText:N0} characters."
        );
    }

    public void Dispose() => _server.Dispose();
}

/// <summary>One that speaks, behind HTTP.</summary>
internal sealed class RemoteSpeech(VoiceOptions options, Spend? spend = null) : ITextToSpeech, IDisposable
{
    private readonly SpeechServer _server = new(options.SpeechUrl!, options.SpeechKeyFile, options.SpeechModel, spend);

    public string Name => $"{options.SpeechUrl!.Authority} {options.SpeechVoice} {options.SpeechModel}";

    public async IAsyncEnumerable<Sound> SayAsync(
        string text,
        double speed,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        yield return await AskAsync(text, speed, cancellationToken);
    }

    public void Dispose() => _server.Dispose();

    private async Task<Sound> AskAsync(string text, double speed, CancellationToken cancellationToken)
    {
        var (voice, model) = (options.SpeechVoice, options.SpeechModel);
        var (path, body) = options.SpeechContract switch
        {
            SpeechContract.OpenAi => (
                "v1/audio/speech",
                new JsonObject
                {
                    ["model"] = model,
                    ["input"] = text,
                    ["voice"] = voice,
                    ["response_format"] = "wav",
                }
            ),
            SpeechContract.Xtts => (
                "synthesize",
                new JsonObject
                {
                    ["text"] = text,
                    ["language"] = "en",
                    ["voice"] = voice,
                }
            ),
            SpeechContract.ElevenLabs => (
                $"v1/text-to-speech/{Uri.EscapeDataString(voice)}?output_format=pcm_{Sound.Speech}",
                new JsonObject { ["text"] = text, ["model_id"] = model }
            ),
            _ => ("", null),
        };
        if (options.SpeechContract is SpeechContract.OpenAi && speed is not 1)
        {
            body!["speed"] = speed;
        }

        using var content = body is null
            ? new StringContent(text, Encoding.UTF8, "text/plain")
            : new StringContent(body.ToJsonString(), Encoding.UTF8, "application/json");
        var elevenLabs = options.SpeechContract is SpeechContract.ElevenLabs;
        var sound = await _server.PostAsync(
            path,
            content,
            elevenLabs ? "xi-api-key" : "Authorization",
            text.Length * options.SpeechUsdPerMillion,
            cancellationToken
        );
        if (!elevenLabs)
        {
            return Sound.Read(sound);
        }

        return sound.Length > 0 && sound.Length % 2 == 0 && sound[0] != '{'
            ? new(MemoryMarshal.Cast<byte, short>(sound).ToArray(), Sound.Speech)
            : throw new InvalidDataException("ElevenLabs answered with something else than sound.");
    }
}
