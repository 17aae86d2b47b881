namespace Jarvis.Safety;

/// <summary>The points at which tests can inject a failure.</summary>
internal enum FaultPoint
{
    Prepare,
    Judge,
    Record,
    Run,
    Finish,
    Decide,
    Redeem,
}
