using System.Collections.Concurrent;
using System.Security.Claims;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Voice;

/// <summary>The user and device of a voice session.</summary>
internal sealed record VoiceUser(ClaimsPrincipal Principal, Caller.Operator Caller)
{
    /// <summary>Whether the user has a screen on which to read a challenge.</summary>
    public bool HasScreen => !Principal.IsInRole("device");

    /// <summary>Null if the device has not named its time zone.</summary>
    public TimeZoneInfo? Zone { get; init; }
}

/// <summary>
/// Creates voice sessions, holds the speech components that they share, and tracks each device's conversation.
/// </summary>
internal sealed partial class VoiceService : IDisposable
{
    public const string Channel = "voice";
    private const int MaxDevices = 1_000;

    [Limit("Voice sessions")]
    private const int MaxSessions = 32;

    [Limit("Voice sessions per user")]
    private const int MaxSessionsPerUser = 16;
    private readonly SpeechRecognizerPool _recognizers;
    private readonly PhraseCache _cache;
    private readonly ChatRequestHandler _chat;
    private readonly ICallerResolver _callers;
    private readonly ILogger<VoiceService> _log;
    private readonly SpeechToTextProvider _speechToText;
    private readonly TextToSpeechProvider _textToSpeech;
    private readonly WakeWordClient? _wake;
    private readonly IReadOnlyList<ITextToSpeech> _localEngines;
    private readonly Lazy<SileroModel?> _vadModel;
    private readonly ConcurrentDictionary<string, string> _conversations = new(StringComparer.Ordinal);
    private readonly UserSlots _sessionSlots = new(MaxSessionsPerUser, MaxSessions);

    public VoiceService(
        SpeechRecognizerPool recognizers,
        ChatRequestHandler chat,
        ICallerResolver callers,
        VoiceChallengeService challengeService,
        NotificationEventConsumer notifications,
        ChatAnnouncer announcer,
        SpokenPlans spokenPlans,
        SafetyKernel kernel,
        PhraseCache cache,
        SpeechToTextProvider speechToText,
        TextToSpeechProvider textToSpeech,
        IOptions<VoiceOptions> options,
        TimeProvider time,
        ILogger<VoiceService> log
    )
    {
        _recognizers = recognizers;
        _chat = chat;
        _callers = callers;
        Challenges = challengeService;
        Notifications = notifications;
        Announcer = announcer;
        SpokenPlans = spokenPlans;
        Approvals = kernel.Approvals;
        _cache = cache;
        Time = time;
        _log = log;
        _speechToText = speechToText;
        _textToSpeech = textToSpeech;
        _wake = options.Value.WakeUrl is { } wake ? new(wake) : null;
        _localEngines =
        [
            .. RhVoiceTextToSpeech.IsInstalled ? (ITextToSpeech[])[new RhVoiceTextToSpeech("slt")] : [],
            new FliteTextToSpeech(options.Value.FliteVoice),
            new EspeakTextToSpeech("en-us"),
        ];
        var modelFolder = Path.GetFullPath(
            options.Value.ModelFolder is { Length: > 0 } folder
                ? folder
                : Path.Combine(AppContext.BaseDirectory, "models")
        );
        _vadModel = new(() => LoadVadModel(modelFolder));
    }

    public VoiceChallengeService Challenges { get; }

    /// <summary>The source of the alerts that are read aloud.</summary>
    public NotificationEventConsumer Notifications { get; }

    public ChatAnnouncer Announcer { get; }

    public SpokenPlans SpokenPlans { get; }

    public Approvals Approvals { get; }

    public TimeProvider Time { get; }

    public VoiceCatalog Voices { get; } = new();

    /// <summary>Lists the voice components and which of them are missing.</summary>
    public IReadOnlyList<VoicePart> GetComponents() =>
        [
            .. _speechToText.Client is { } transcriber
                ? [new(transcriber.Name, "recognizes speech (preferred)", false, null, transcriber.LastError)]
                : (VoicePart[])[],
            new(
                "PocketSphinx",
                "recognizes speech",
                _speechToText.Client is null,
                PocketSphinx.InstallationError is null ? null : "apt-get install libpocketsphinx3 pocketsphinx-en-us"
            ),
            .. _wake is null
                ? (VoicePart[])[]
                : [new("openWakeWord", "detects “hey Jarvis” when PocketSphinx misses it", false, null)],
            .. _textToSpeech.Client is { } speech
                ? [new(speech.Name, "synthesizes speech (preferred)", false, null, speech.LastError)]
                : (VoicePart[])[],
            new(
                "RHVoice",
                "synthesizes clearer speech than flite; from Debian's non-free section",
                false,
                RhVoiceTextToSpeech.IsInstalled ? null : RhVoiceTextToSpeech.InstallCommand
            ),
            new(
                "flite",
                "synthesizes speech",
                false,
                SpeechProcess.IsInstalled("flite") ? null : "apt-get install flite"
            ),
            new(
                "espeak-ng",
                "synthesizes speech and provides the pronunciation of your guests' names",
                true,
                SpeechProcess.IsInstalled("espeak-ng") ? null : "apt-get install espeak-ng"
            ),
            new(
                "Silero",
                "detects voice activity for the always-on microphone",
                false,
                _vadModel.Value is null ? "./run.sh # in a checkout; otherwise reinstall Jarvis" : null
            ),
            new(
                "Opus",
                "compresses speech for slow networks",
                false,
                OpusEncoder.IsInstalled ? null : "apt-get install libopus0"
            ),
        ];

    /// <summary>Returns null if the principal is not a user or the session limit is reached.</summary>
    public VoiceSession? OpenSession(ClaimsPrincipal? principal, TimeZoneInfo? zone = null)
    {
        if (principal is null || _callers.ResolveOperator(principal) is not { } caller)
        {
            return null;
        }

        return _sessionSlots.TryAcquire(caller.User) ? new(this, new(principal, caller) { Zone = zone }) : null;
    }

    public void OnSessionClosed(VoiceUser user) => _sessionSlots.Release(user.Caller.User);

    /// <summary>Returns null if the voice activity model is unavailable. The model is loaded on first use.</summary>
    public VoiceActivityDetector? CreateActivityDetector() => _vadModel.Value is { } model ? new(model) : null;

    /// <exception cref="VoiceUnavailableException">
    /// No speech recognizer is available. The message says what to install.
    /// </exception>
    public async Task<SpeechCapture> StartCaptureAsync(VoiceUser user, CancellationToken cancellationToken)
    {
        var transcriber = _speechToText.Client;
        try
        {
            return new(
                await _recognizers.RentAsync(cancellationToken),
                _recognizers,
                transcriber,
                Time,
                (Challenges.WasRecentlyShown(user.Caller.User), Challenges.GetOpen(user.Caller.User) is not null)
            );
        }
        catch (VoiceUnavailableException) when (transcriber is not null)
        {
            return new(null, _recognizers, transcriber, Time);
        }
    }

    /// <summary>
    /// Asks the wake word server whether the audio contains the wake phrase that the embedded recognizer missed. The
    /// timeout is under half a second.
    /// </summary>
    public async Task<bool> DetectWakeWordAsync(SpeechCapture capture, CancellationToken cancellationToken)
    {
        if (_wake is null)
        {
            return false;
        }

        using var timeout = new CancellationTokenSource(SpeechCapture.ServerTimeoutWithFallback, Time);
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            return await _wake.DetectAsync(capture.Samples, cancellation.Token);
        }
        catch (Exception e)
            when (e is IOException or System.Net.Sockets.SocketException or InvalidDataException
                || e is OperationCanceledException && !cancellationToken.IsCancellationRequested
            )
        {
            LogWakeServerFailed(e.Message);
            return false;
        }
    }

    public FailoverSpeechSynthesizer CreateSynthesizer(VoicePreferences preferences) =>
        new([.. GetEngines(preferences).Select(e => new CachingTextToSpeech(e, _cache))], Time, preferences.Speed);

    /// <summary>Warms up the text-to-speech engine while the user is still speaking.</summary>
    public void WarmUp(VoicePreferences preferences) => GetEngines(preferences)[0].Prepare(preferences.Speed);

    /// <summary>Finds the user's running or recently finished chat run.</summary>
    public ChatRun? FindRun(VoiceUser user, string runId) => _chat.FindRun(runId, user.Principal);

    /// <summary>Sends a message to the assistant in this device's conversation.</summary>
    public async Task<Result<ChatRun, ApiError>> AskAsync(
        VoiceUser user,
        RecognitionResult transcript,
        CancellationToken cancellationToken
    )
    {
        var request = new ChatRequest(transcript.Text, _conversations.GetValueOrDefault(user.Caller.Session))
        {
            TimeZone = user.Zone?.Id,
            IsGuessed = transcript.Engine == EmbeddedSpeechRecognizer.Name,
        };
        var result = await _chat.SendAsync(user.Principal, request, Channel, cancellationToken);
        if (result.Error is { Status: 404 } && _conversations.TryRemove(user.Caller.Session, out _))
        {
            result = await _chat.SendAsync(
                user.Principal,
                request with
                {
                    SessionId = null,
                },
                Channel,
                cancellationToken
            );
        }

        if (result.Value is not { } run)
        {
            return result;
        }

        _conversations[user.Caller.Session] = run.Session;
        if (_conversations.Count > MaxDevices)
        {
            _conversations.TryRemove(_conversations.Keys.First(k => k != user.Caller.Session), out _);
        }

        return result;
    }

    public void Dispose()
    {
        Voices.Dispose();
        if (_vadModel.IsValueCreated)
        {
            _vadModel.Value?.Dispose();
        }

        foreach (var engine in _localEngines)
        {
            (engine as IDisposable)?.Dispose();
        }
    }

    private IReadOnlyList<ITextToSpeech> GetEngines(VoicePreferences preferences)
    {
        ITextToSpeech?[] preferred = [Voices.Find(preferences.Voice), _textToSpeech.Client];
        return [.. preferred.OfType<ITextToSpeech>(), .. _localEngines];
    }

    private SileroModel? LoadVadModel(string folder)
    {
        try
        {
            return SileroModel.Load(folder);
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or InvalidDataException or DllNotFoundException)
        {
            LogVadUnavailable(Path.Combine(folder, SileroModel.FileName), e.Message);
            return null;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Voice activity detection and the always-on microphone are unavailable: "
            + "cannot load {File} (Voice:ModelFolder). {Reason}"
    )]
    private partial void LogVadUnavailable(string file, string reason);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The wake word server (Voice:WakeUrl) did not respond: {Reason}"
    )]
    private partial void LogWakeServerFailed(string reason);
}
