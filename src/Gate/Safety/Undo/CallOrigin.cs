namespace Jarvis.Safety;

/// <summary>Where a call's arguments come from. A tool with a plan, and its outline method, can declare it as a parameter.</summary>
public enum CallOrigin
{
    Caller,

    /// <summary>The gate has checked that the call is the unedited undo of an earlier run.</summary>
    Undo,

    /// <summary>
    /// The call continues its run after a restart of the server. The gate ignores the plan, so the tool must not read or
    /// refuse anything for it.
    /// </summary>
    Restart,
}
