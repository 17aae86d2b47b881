namespace Jarvis.Safety;

/// <summary>Where a call's arguments come from. A plan or outline method can declare it as a parameter.</summary>
public enum CallOrigin
{
    Caller,

    /// <summary>The gate has checked that the call is the unedited undo of an earlier run.</summary>
    Undo,
}
